using Failover.Shared;

namespace Failover.Operations;

/// <summary>A summary of the elections of one partition set. Immutable.</summary>
/// <param name="Name">The name of the set.</param>
/// <param name="Count">The number of partitions.</param>
/// <param name="Led">The number of partitions that have a leader.</param>
/// <param name="Leaders">How many partitions each member leads. Members that lead none are omitted.</param>
public sealed record PartitionSetStatus(string Name, int Count, int Led, IReadOnlyDictionary<string, int> Leaders)
{
    /// <summary>Summarizes the partitions among the specified elections, sorted by the name of their set.</summary>
    /// <param name="elections">The elections. Those that are not partitions are ignored.</param>
    public static IReadOnlyList<PartitionSetStatus> Summarize(IEnumerable<ElectionStatus> elections) =>
        ElectionSets.SummarizeAll(elections.Where(election => election.Partition is not null));

    /// <summary>Describes the set in one line, for example <c>16 of 16 led; n1 6, n2 5, n3 5</c>.</summary>
    public string Describe() =>
        $"{Led} of {Count} led{(Led > 0 ? "; " : "")}{string.Join(", ", Leaders.Select(leader => $"{leader.Key} {leader.Value}"))}";
}
