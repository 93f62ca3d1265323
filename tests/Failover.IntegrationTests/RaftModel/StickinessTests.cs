using Failover.IntegrationTests.RaftModel.Clusters;

namespace Failover.IntegrationTests.RaftModel;

/// <summary>A leader that reaches a majority remains the leader, whatever happens to the other members.</summary>
public sealed class StickinessTests
{
    [Fact]
    public Task A_member_that_returns_from_a_partition_does_not_disrupt_the_leader() => RunAsync(async (cluster, stable, other, note) =>
    {
        cluster.Isolate(other);
        await stable.UntilAsync(() => cluster.View(other).Coordinator is null, "it has lost a pre-vote");
        await stable.CommitAsync("b");
        note($"its Raft term is as it was: {cluster.HardStateOf(other).RaftTerm == stable.RaftTerm}; it has b: {Has(cluster, other, "b")}");
        cluster.Rejoin(other);
    });

    [Fact]
    public Task A_restarted_member_does_not_disrupt_the_leader() => RunAsync(async (cluster, stable, other, note) =>
    {
        await cluster.CrashAsync(other);
        await cluster.StartAsync(other);
        await stable.UntilAsync(() => cluster.View(other).Coordinator == stable.Leader, "it knows who leads");
        note($"its Raft term is as it was: {cluster.HardStateOf(other).RaftTerm == stable.RaftTerm}");
    });

    [Fact]
    public Task A_member_that_the_leader_cannot_reach_receives_nothing_and_does_not_disrupt_it() =>
        RunAsync(async (cluster, stable, other, note) =>
    {
        cluster.Cut(stable.Leader, other);
        await stable.UntilAsync(() => cluster.View(other).Coordinator is null, "it has lost a pre-vote");
        await stable.CommitAsync("b");
        note($"its Raft term is as it was: {cluster.HardStateOf(other).RaftTerm == stable.RaftTerm}; it has b: {Has(cluster, other, "b")}");
        cluster.Heal(stable.Leader, other);
    });

    [Fact]
    public Task A_member_whose_responses_are_lost_still_applies_entries() => RunAsync(async (cluster, stable, other, note) =>
    {
        cluster.Cut(other, stable.Leader);
        await stable.CommitAsync("b");
        await stable.UntilAppliedAsync(other);
        await stable.ConfirmAsync();
        note($"confirmed by two; it has b: {Has(cluster, other, "b")}");
        cluster.Heal(other, stable.Leader);
    });

    [Fact]
    public Task The_leader_stays_if_two_members_reach_each_other_only_through_a_third() => RunAsync(async (cluster, stable, other, note) =>
    {
        cluster.Cut(stable.Leader, other);
        cluster.Cut(other, stable.Leader);
        await stable.UntilAsync(() => cluster.View(other).Coordinator is null, "it has lost a pre-vote");
        await stable.CommitAsync("b");
        note($"its Raft term is as it was: {cluster.HardStateOf(other).RaftTerm == stable.RaftTerm}; it has b: {Has(cluster, other, "b")}");
        cluster.Heal(stable.Leader, other);
        cluster.Heal(other, stable.Leader);
    });

    private static bool Has(IRaftCluster cluster, string member, string entry) => cluster.View(member).Contents[^1] == entry;

    private static Task RunAsync(
        Func<IRaftCluster, StableLeader, string, Action<string>, Task> act) => Differential.RunAsync(3, async (cluster, note) =>
    {
        await cluster.StartAllAsync();
        await cluster.UnderOneLeaderAsync(async (stable, attempt) =>
        {
            var notes = new List<string>();
            var others = cluster.MembersExcept(stable.Leader);
            await stable.CommitAsync($"a{attempt}");
            await stable.UntilAppliedAsync(others[0]);
            await stable.UntilAppliedAsync(others[1]);

            await act(cluster, stable, others[0], notes.Add);

            await stable.CommitAsync($"c{attempt}");
            await stable.UntilAppliedAsync(others[0]);
            await stable.UntilAppliedAsync(others[1]);
            await stable.UntilAsync(
                () => others.All(other => cluster.View(other).Coordinator == stable.Leader), "all follow the leader that was");
            notes.ForEach(note);
        });
    }, isSteady: true);
}
