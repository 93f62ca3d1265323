using System.Collections.Immutable;
using System.Text.Json.Serialization;

namespace Failover.Elections;

/// <summary>A log entry: a list of commands that are applied atomically.</summary>
/// <param name="Coordinator">The member that proposed it.</param>
/// <param name="At">The time of the proposal, by that member's wall clock. For display and audit only.</param>
/// <param name="Commands">The commands, in order.</param>
internal sealed record LogEntry(string Coordinator, DateTimeOffset At, ImmutableArray<Command> Commands)
{
    /// <summary>A random id, set if the coordinator's state had no <see cref="ClusterState.Origin"/> yet.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Origin { get; init; }
}
