namespace Failover.Shared;

/// <summary>Treats partition sets and election groups alike, wherever many elections are shown or reported as one.</summary>
internal static class ElectionSets
{
    /// <summary>Returns the name of the election's partition set, <c>NAME~*</c> for its group, or null if it has neither.</summary>
    public static string? NameOf(ElectionStatus election) =>
        election.Group is { } group ? NameSyntax.AllOf(group) : election.Partition?.Set;

    /// <summary>Summarizes the elections of one set or group.</summary>
    public static PartitionSetStatus Summarize(IReadOnlyList<ElectionStatus> elections)
    {
        string[] leaders = [.. elections.Select(election => election.Leader?.Member).OfType<string>().Order(StringComparer.Ordinal)];
        return new PartitionSetStatus(
            NameOf(elections[0])!,
            elections[0].Partition?.Count ?? elections.Count,
            leaders.Length,
            leaders.CountBy(leader => leader).ToDictionary());
    }

    /// <summary>Summarizes every set and group, sorted by name.</summary>
    public static IReadOnlyList<PartitionSetStatus> SummarizeAll(IEnumerable<ElectionStatus> elections) =>
    [
        .. elections.GroupBy(NameOf)
            .Where(set => set.Key is not null)
            .OrderBy(set => set.Key, StringComparer.Ordinal)
            .Select(set => Summarize([.. set])),
    ];
}
