namespace Failover.Sessions;

/// <summary>Reduces a member's stuck services to the few that its renewals list.</summary>
internal static class StuckServiceReport
{
    public const int MaxListed = 5;

    private static readonly TimeSpan PlannedStopDelay = TimeSpan.FromMinutes(10);

    /// <summary>Returns the most urgent services. The alert delay is the coordinator's, or null if it is unknown.</summary>
    public static StuckService[] Of(IReadOnlyList<StuckRun> runs, TimeSpan? alertDelay)
    {
        var oldestFirst = runs
            .OrderByDescending(run => run.StuckFor)
            .Select(run => run.Service with { IsOverdue = run.Service.IsOverdue || IsOverdue(run, alertDelay), CountOnMember = runs.Count });

        // The classes take turns, so that the partitions or keys of one cannot displace another.
        return
        [
            .. oldestFirst.GroupBy(stuck => stuck.Service)
                .SelectMany(alike => alike.Index())
                .OrderByDescending(ranked => ranked.Item.IsOverdue)
                .ThenByDescending(ranked => ranked.Item.HoldsLeadership)
                .ThenBy(ranked => ranked.Index)
                .Take(MaxListed)
                .Select(ranked => ranked.Item),
        ];
    }

    private static bool IsOverdue(StuckRun run, TimeSpan? alertDelay) =>
        run.StuckFor >= alertDelay && (!run.IsPlannedStop || run.StuckFor >= PlannedStopDelay);
}
