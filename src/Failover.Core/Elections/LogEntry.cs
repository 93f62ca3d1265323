using System.Collections.Immutable;
using System.Text.Json.Serialization;

namespace Failover.Elections;

/// <summary>A list of commands that are applied atomically. Its time is the proposer's wall clock, which the rules only record.</summary>
internal sealed record LogEntry(string Coordinator, DateTimeOffset At, ImmutableArray<Command> Commands)
{
    /// <summary>A random id, set if the coordinator's state had no <see cref="ClusterState.Origin"/> yet.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Origin { get; init; }
}
