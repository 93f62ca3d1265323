using Failover.IntegrationTests.RaftModel.Clusters;

namespace Failover.IntegrationTests.RaftModel;

/// <summary>Which member becomes the leader, and what it may do then.</summary>
public sealed class LeadershipTests
{
    [Fact]
    public Task The_first_leader_commits_what_is_proposed_and_all_apply_it() => Differential.RunAsync(3, async (cluster, note) =>
    {
        await cluster.StartAllAsync();
        await cluster.UntilAllFollowAsync();
        await cluster.UnderOneLeaderAsync(async (stable, attempt) =>
        {
            await stable.CommitAsync($"a{attempt}");
            await stable.CommitAsync($"b{attempt}");
            await stable.CommitAsync($"c{attempt}");
            foreach (var member in cluster.Members)
            {
                await stable.UntilAppliedAsync(member);
            }

            var last = cluster.View(stable.Leader).Applied[^3..];
            note($"in order, without a gap: {string.Join(' ', last.Select(entry => $"{entry.Content[0]}"))}");
        });
    }, isSteady: true);

    [Fact]
    public Task A_new_leader_has_applied_what_others_committed() => Differential.RunAsync(3, async (cluster, note) =>
    {
        await cluster.StartAllAsync();
        for (var round = 1; round <= 3; round++)
        {
            var before = await cluster.LeaderAsync();
            var results = Enumerable.Range(0, 20)
                .Select(number => cluster.Propose(before.Name, $"{round}.{number}", before.RaftTerm)).ToArray();
            await cluster.UntilAsync(() => results.All(result => result.Value is not null), "all proposals have completed");
            var applied = Enumerable.Range(0, 20).Where(number => results[number].Value == true)
                .Select(number => $"{round}.{number}").ToArray();
            await cluster.ResignAsync(before.Name);
            await cluster.UntilAsync(() => cluster.View(before.Name).LeadsIn != before.RaftTerm, $"{before.Name} leads no longer");

            var after = await cluster.LeaderAsync();

            Assert.True(after.RaftTerm > before.RaftTerm);
            note($"what was applied is there when the next one leads: {!applied.Except(cluster.View(after.Name).Contents).Any()}");
        }
    });

    [Fact]
    public Task A_member_that_does_not_lead_in_that_Raft_term_rejects_requests() => Differential.RunAsync(3, async (cluster, note) =>
    {
        await cluster.StartAllAsync();
        var leader = await cluster.LeaderAsync();
        await cluster.CommitAsync([], "a");
        leader = await cluster.LeaderAsync();

        foreach (var (name, raftTerm) in cluster.MembersExcept(leader.Name).Select(other => (other, leader.RaftTerm))
            .Concat([(leader.Name, leader.RaftTerm - 1), (leader.Name, leader.RaftTerm + 100)]))
        {
            note($"applied: {await cluster.ProposeAsync((name, raftTerm), "x")}, confirmed: {await cluster.ConfirmAsync(name, raftTerm)}");
        }

        await cluster.CommitAsync([], "b");
        await cluster.UntilAppliedAsync(cluster.Members, "a", "b");
    });

    [Fact]
    public Task A_leader_that_resigned_is_notified_and_confirms_nothing_more() => Differential.RunAsync(3, async (cluster, note) =>
    {
        await cluster.StartAllAsync();
        var leader = await cluster.ConfirmedLeaderAsync();
        await cluster.ResignAsync(leader.Name);
        await cluster.UntilAsync(() => cluster.View(leader.Name).Events.Contains("ceased"), "ceased");

        note($"{string.Join(' ', cluster.View(leader.Name).Events.Take(2))}, "
            + $"confirmed: {await cluster.ConfirmAsync(leader.Name, leader.RaftTerm)}");
        Assert.True((await cluster.LeaderAsync()).RaftTerm > leader.RaftTerm);
    });

    [Fact]
    public Task The_only_member_leads_at_once_and_again_in_a_later_Raft_term() => Differential.RunAsync(1, async (cluster, note) =>
    {
        await cluster.StartAllAsync();
        var first = await cluster.LeaderAsync();
        note($"applied: {await cluster.ProposeAsync(first, "a")}, confirmed: {await cluster.ConfirmAsync(first.Name, first.RaftTerm)}");

        await cluster.CrashAllAsync();
        await cluster.StartAllAsync();
        var second = await cluster.LeaderAsync();
        note($"applied: {await cluster.ProposeAsync(second, "b")}, confirmed: {await cluster.ConfirmAsync(first.Name, first.RaftTerm)}");

        Assert.True(second.RaftTerm > first.RaftTerm);
        await cluster.UntilAppliedAsync(cluster.Members, "a", "b");
    });
}
