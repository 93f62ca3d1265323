namespace Failover.Shared;

/// <summary>A partition set or an election group as one row.</summary>
internal sealed record SetSummary
{
    /// <summary>The name, which is <c>NAME~*</c> for a group, and the leaders.</summary>
    public required PartitionSetStatus Status { get; init; }

    public required ElectionTotals Totals { get; init; }

    public required ElectionUrgency Urgency { get; init; }

    /// <summary>When the latest leadership or vacancy began.</summary>
    public required DateTimeOffset Since { get; init; }

    /// <summary>The number of elections with each policy name.</summary>
    public required IReadOnlyDictionary<string, int> Policies { get; init; }

    /// <summary>Whether the policies differ in their name or in any setting, as after a key has joined a group with an override.</summary>
    public required bool PoliciesDiffer { get; init; }

    /// <summary>The number of elections that keep losing their leader.</summary>
    public int LosingLeaders { get; init; }

    public static SetSummary Of(IReadOnlyList<ElectionStatus> elections)
    {
        var policiesDiffer = elections.Any(election => election.Policy != elections[0].Policy);
        var urgency = elections.Min(StatusRow.UrgencyOf);
        return new SetSummary
        {
            Status = ElectionSets.Summarize(elections),
            Totals = ElectionTotals.Of(elections, isOutage: false),
            Urgency = policiesDiffer && urgency == ElectionUrgency.None ? ElectionUrgency.Noteworthy : urgency,
            Since = elections.Max(VacancyTime.Since),
            Policies = elections.CountBy(election => election.Policy.Name).ToDictionary(),
            PoliciesDiffer = policiesDiffer,
            LosingLeaders = elections.Count(election => election.RepeatedLoss is not null),
        };
    }
}
