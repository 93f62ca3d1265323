namespace Failover.Cli.Http;

/// <summary>What became of one request to one member.</summary>
/// <param name="Server">The member's address.</param>
internal sealed record Attempt(ServerAddress Server)
{
    /// <summary>What it answered, where that decides; otherwise <see cref="Why"/> says why not.</summary>
    public Answer? Answer { get; init; }

    /// <summary>Why there is no such answer.</summary>
    public string Why { get; init; } = "";

    /// <summary>Whether the member was there, so that it or another one may decide in a moment.</summary>
    public bool WasHeard { get; init; }

    /// <summary>Whether something else answered in its place, such as a proxy.</summary>
    public bool IsStranger { get; init; }

    /// <summary>Whether a member responded that it cannot process the request now.</summary>
    public bool IsUnavailable { get; init; }

    /// <summary>Whether the peer accepted the connection and then closed it, or sent something other than HTTP.</summary>
    public bool IsWithoutHttp { get; init; }

    /// <summary>Whether it ended because the time of the whole request was over.</summary>
    public bool IsCutShort { get; init; }

    /// <summary>Whether it may have done what it was asked.</summary>
    public bool MayHaveActed { get; init; }

    public static Attempt NotReached(ServerAddress server, string why) => new(server) { Why = why };

    /// <summary>The request went out, and no answer came back.</summary>
    public static Attempt Lost(ServerAddress server, string why) => new(server) { Why = why, WasHeard = true, MayHaveActed = true };
}
