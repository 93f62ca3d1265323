namespace Failover.Cli.Http;

/// <summary>The result of one request to one member.</summary>
internal sealed record Attempt(ServerAddress Server)
{
    /// <summary>The response, if it is final; otherwise null, and <see cref="Why"/> has the cause.</summary>
    public ServerResponse? Response { get; init; }

    /// <summary>The cause of the failure.</summary>
    public string Why { get; init; } = "";

    /// <summary>Whether the server was reached, so that a retry may succeed.</summary>
    public bool WasReached { get; init; }

    /// <summary>Whether the response came from something other than a member, such as a proxy.</summary>
    public bool IsForeign { get; init; }

    /// <summary>Whether a member responded that it cannot process the request now.</summary>
    public bool IsUnavailable { get; init; }

    /// <summary>Whether the peer accepted the connection and then closed it, or sent something other than HTTP.</summary>
    public bool IsWithoutHttp { get; init; }

    /// <summary>Whether the attempt was cancelled by the timeout.</summary>
    public bool IsTimedOut { get; init; }

    /// <summary>Whether the member may have executed the request.</summary>
    public bool MayHaveExecuted { get; init; }

    public static Attempt NotReached(ServerAddress server, string why) => new(server) { Why = why };

    /// <summary>The request was sent, but no response arrived.</summary>
    public static Attempt Lost(ServerAddress server, string why) => new(server) { Why = why, WasReached = true, MayHaveExecuted = true };
}
