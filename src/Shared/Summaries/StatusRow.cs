namespace Failover.Shared;

/// <summary>A row of the table of <c>failover status</c>. Exactly one property is set.</summary>
internal sealed record StatusRow(ElectionStatus? Election, SetSummary? Set)
{
    public static ElectionUrgency UrgencyOf(ElectionStatus election) => election switch
    {
        { Request.IsEscalated: true } => ElectionUrgency.Escalated,
        { Leader: null, Request: null } => ElectionUrgency.Vacant,
        { Leader: null } => ElectionUrgency.Requested,
        _ when FailingWorkText.HasIncident(election) => ElectionUrgency.Noteworthy,
        { Request: not null } or { HandOver: not null } or { Pause: not null } => ElectionUrgency.Noteworthy,
        { ConfiguredPolicy: { } configured } when configured != election.Policy => ElectionUrgency.Noteworthy,
        _ => ElectionUrgency.None,
    };

    /// <summary>Returns the rows, the worst first. Among equals, sets and groups precede single elections.</summary>
    public static IEnumerable<StatusRow> WorstFirst(IReadOnlyList<ElectionStatus> elections, bool foldsSets)
    {
        var sets = elections.ToLookup(election => foldsSets ? ElectionSets.NameOf(election) : null);
        var folded = sets.Where(set => set.Key is not null)
            .OrderBy(set => set.Key, StringComparer.Ordinal)
            .Select(set => new StatusRow(null, SetSummary.Of([.. set])));
        var single = sets[null]
            .OrderBy(election => election.Partition?.Set ?? election.Name, StringComparer.Ordinal)
            .ThenBy(election => election.Partition?.Index)
            .Select(election => new StatusRow(election, null));
        return folded.Concat(single).OrderBy(row => row.Set?.Urgency ?? UrgencyOf(row.Election!));
    }
}
