using System.Text.Json.Serialization;

namespace Failover.Sessions;

internal sealed record MemberState
{
    public required string Name { get; init; }

    /// <summary>The incarnation of the newest session that was ever opened; a later one must be greater.</summary>
    public long LastIncarnation { get; init; }

    public SessionState? Session { get; init; }

    /// <summary>The operator's note while the member is drained, or null.</summary>
    public OperatorNote? Drained { get; init; }

    /// <summary>Whether this is a non-voting member that has left, and is retained only because it is drained.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool HasLeft { get; init; }
}
