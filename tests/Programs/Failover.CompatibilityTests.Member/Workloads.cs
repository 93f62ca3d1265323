namespace Failover.CompatibilityTests.Member;

/// <summary>The partition set <c>shards</c>, and the election <c>reports</c> with a custom policy.</summary>
internal static class Workloads
{
    public static void Register(IFailoverBuilder failover) => failover
        .AddPartitionedLeaderService<Worker>("shards", 4)
        .AddPromotionPolicy<AlwaysPromote>("always")
        .AddElection("reports", election => election.Promotion.Policy = "always")
        .AddLeaderService<Worker>("reports");

    private sealed class AlwaysPromote : IPromotionPolicy
    {
        public ValueTask<PromotionVerdict> DecideAsync(PromotionContext context, CancellationToken cancellationToken) =>
            ValueTask.FromResult(PromotionVerdict.Promote());
    }
}
