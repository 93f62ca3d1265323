using Failover.IntegrationTests.RaftModel.Clusters;

namespace Failover.IntegrationTests.RaftModel;

/// <summary>A majority is necessary and sufficient for progress.</summary>
public sealed class QuorumTests
{
    [Fact]
    public async Task The_time_connected_to_a_majority_restarts_when_the_majority_returns()
    {
        await using var cluster = new DotNextCluster(3, TimeSpan.FromMinutes(10));
        await cluster.StartAllAsync();
        var log = cluster.LogOf("a");
        await Eventually.TrueAsync(() => log.MajorityConnectedFor > TimeSpan.FromMilliseconds(100));

        await cluster.CrashAsync("b");
        await cluster.CrashAsync("c");
        await Eventually.TrueAsync(() => log.MajorityConnectedFor == TimeSpan.Zero);
        var returnedAt = TimeProvider.System.GetTimestamp();
        await cluster.StartAsync("b");

        await Eventually.TrueAsync(() => log.MajorityConnectedFor > TimeSpan.Zero);
        Assert.True(log.MajorityConnectedFor <= TimeProvider.System.GetElapsedTime(returnedAt));
    }

    [Fact]
    public Task A_partitioned_leader_commits_nothing_and_loses_what_it_appended() => Differential.RunAsync(3, async (cluster, note) =>
    {
        await cluster.StartAllAsync();
        await cluster.CommitAsync([], "a");
        var deposed = await cluster.LeaderAsync();
        var others = cluster.MembersExcept(deposed.Name);

        cluster.Isolate(deposed.Name);
        var (proposal, barrier) = (cluster.Propose(deposed.Name, "b", deposed.RaftTerm), cluster.Confirm(deposed.Name, deposed.RaftTerm));
        note($"applied: {await cluster.ResultOfAsync(proposal, "b")}, confirmed: {await cluster.ResultOfAsync(barrier, "a barrier")}");
        var leader = await cluster.LeaderAsync(others);
        await cluster.CommitAsync(others, "c");
        await cluster.UntilAsync(() => cluster.View(deposed.Name).Events[^1] == "ceased", "the deposed leader knows it");
        await cluster.UntilAppliedAsync([deposed.Name], "a");

        cluster.Rejoin(deposed.Name);
        await cluster.UntilAppliedAsync(cluster.Members, "a", "c");
        Assert.True(leader.RaftTerm > deposed.RaftTerm);
        note($"confirmed: {await cluster.ConfirmAsync(deposed.Name, deposed.RaftTerm)}, "
            + $"applied: {await cluster.ProposeAsync(deposed, "x")}");
        await cluster.CommitAsync([], "d");
        await cluster.UntilAppliedAsync(cluster.Members, "a", "c", "d");
    });

    [Fact]
    public Task The_next_leader_commits_what_a_deposed_one_replicated() => Differential.RunAsync(3, async (cluster, note) =>
    {
        await cluster.StartAllAsync();
        await cluster.CommitAsync([], "a");
        for (var attempt = 1; ; attempt++)
        {
            var deposed = await cluster.LeaderAsync();
            var others = cluster.MembersExcept(deposed.Name);
            await cluster.UntilAppliedAsync(others, cluster.View(deposed.Name).Contents);
            var (before, entry) = (cluster.View(deposed.Name).Contents, $"b{attempt}");

            // Its requests arrive, but the responses do not.
            Array.ForEach(others, other => cluster.Cut(other, deposed.Name));
            var isApplied = await cluster.ProposeAsync(deposed, entry);
            var leader = await cluster.LeaderAsync(others);
            await cluster.CommitAsync(others, $"c{attempt}");
            Assert.False(isApplied);
            Assert.True(leader.RaftTerm > deposed.RaftTerm);
            Assert.Equal(before, cluster.View(deposed.Name).Contents);

            Array.ForEach(others, other => cluster.Heal(other, deposed.Name));
            var isCommitted = cluster.View(leader.Name).Contents.Contains(entry);
            await cluster.UntilAppliedAsync(cluster.Members, [.. before, .. isCommitted ? [entry] : Array.Empty<string>(), $"c{attempt}"]);
            if (isCommitted)
            {
                // It was applied under the Raft term in which it was appended.
                var last = cluster.View(deposed.Name).Applied[^2];
                note($"applied after all: {last.Content[0]}, in the Raft term of the deposed: {last.RaftTerm == deposed.RaftTerm}");
                return;
            }

            // A follower has one pending request at a time, so the entry may have waited behind one whose response was lost.
            Assert.True(attempt < 10, "It never came to the others.");
        }
    });

    [Fact]
    public Task Two_of_three_make_progress_and_one_alone_does_not() => Differential.RunAsync(3, async (cluster, note) =>
    {
        await cluster.StartAllAsync();
        var leader = await cluster.LeaderAsync();
        var others = cluster.MembersExcept(leader.Name);
        await cluster.CrashAsync(others[0]);
        await cluster.CommitAsync([leader.Name, others[1]], "a");
        leader = await cluster.ConfirmedLeaderAsync(leader.Name, others[1]);

        var other = cluster.MembersExcept(leader.Name, others[0]).Single();
        await cluster.CrashAsync(other);
        note($"confirmed by one: {await cluster.ConfirmAsync(leader.Name, leader.RaftTerm)}, "
            + $"applied: {await cluster.ProposeAsync(leader, "b")}");
        await cluster.UntilAsync(
            () => cluster.View(leader.Name) is { LeadsIn: null, Coordinator: null }, "it knows that it leads no longer");

        await cluster.StartAsync(others[0]);
        await cluster.CommitAsync([leader.Name, others[0]], "c");
        await cluster.StartAsync(other);
        var expected = cluster.View((await cluster.LeaderAsync()).Name).Contents;
        await cluster.UntilAppliedAsync(cluster.Members, expected);
        note($"first {expected[0]}, last {expected[^1]}");
    });

    [Fact]
    public Task Of_five_members_three_progress_without_the_leader_and_two_with_it_do_not() =>
        Differential.RunAsync(5, async (cluster, note) =>
    {
        await cluster.StartAllAsync();
        await cluster.CommitAsync([], "a");
        var deposed = await cluster.LeaderAsync();
        var companion = cluster.MembersExcept(deposed.Name)[0];
        var majority = cluster.MembersExcept(deposed.Name, companion);

        cluster.Isolate(deposed.Name, companion);
        var (proposal, barrier) = (cluster.Propose(deposed.Name, "b", deposed.RaftTerm), cluster.Confirm(deposed.Name, deposed.RaftTerm));
        note($"applied by two: {await cluster.ResultOfAsync(proposal, "b")}, "
            + $"confirmed: {await cluster.ResultOfAsync(barrier, "a barrier")}");
        await cluster.CommitAsync(majority, "c", "d");
        await cluster.UntilAppliedAsync(majority, "a", "c", "d");
        await cluster.UntilAsync(() => cluster.View(deposed.Name) is { LeadsIn: null, Coordinator: null }, "the minority has no leader");
        note($"in the minority: {string.Join(' ', cluster.View(companion).Contents)}");

        cluster.Rejoin(deposed.Name, companion);
        await cluster.UntilAppliedAsync(cluster.Members, "a", "c", "d");
    });

    [Fact]
    public Task Raft_terms_rise_over_three_crashes_of_the_leader() => Differential.RunAsync(3, async (cluster, note) =>
    {
        await cluster.StartAllAsync();
        var last = 0L;
        for (var round = 1; round <= 3; round++)
        {
            var leader = await cluster.LeaderAsync();
            Assert.True(leader.RaftTerm > last);
            await cluster.CommitAsync([], $"{round}");
            leader = await cluster.LeaderAsync();
            last = leader.RaftTerm;
            await cluster.CrashAsync(leader.Name);
            var next = await cluster.LeaderAsync(cluster.MembersExcept(leader.Name));
            Assert.True(next.RaftTerm > last);
            note($"the next has {string.Join(' ', cluster.View(next.Name).Contents)}");
            await cluster.StartAsync(leader.Name);
        }

        await cluster.UntilAppliedAsync(cluster.Members, "1", "2", "3");
    });
}
