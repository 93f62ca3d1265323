using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Failover.Audit;
using Failover.Elections;
using Failover.Sessions;

namespace Failover.Serialization;

/// <summary>The serialized form of the replicated state. Maps are stored as lists, whose order does not depend on a comparer.</summary>
internal sealed record ClusterSnapshot
{
    public required int Format { get; init; }

    public required long Index { get; init; }

    public required ImmutableArray<MemberState> Members { get; init; }

    public required ImmutableArray<ElectionSnapshotDto> Elections { get; init; }

    /// <summary>Since format 3; null if there are none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<PartitionSet>? PartitionSets { get; init; }

    public required ImmutableArray<OperatorResult> Results { get; init; }

    public required long LastRequest { get; init; }

    public required ImmutableArray<AuditRecord> Audit { get; init; }

    /// <summary>
    /// Operators' records that are older than all of <see cref="Audit"/>; null if there are none. Snapshots of earlier releases lack
    /// it, so no rule may read it.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<AuditRecord>? EarlierDecisions { get; init; }

    public required string AuditHead { get; init; }

    public required long AuditCount { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public string? Origin { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public long LastForgotten { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public long LowestTerm { get; init; }

    /// <summary>Since format 3.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public long LastRemovedTerm { get; init; }

    /// <summary>Since format 2.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public VoterList? Voters { get; init; }
}
