using Failover.Raft;

namespace Failover.Tests.Raft;

public sealed class FailoverTests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task When_the_coordinator_stops_another_takes_over_and_nothing_is_lost()
    {
        await using var cluster = await RaftTestCluster.StartAsync(3);
        await cluster.ProposeAsync("before");
        var (first, raftTerm) = await cluster.LeadershipAsync();

        await cluster.StopAsync(first.Name);
        var second = await cluster.CoordinatorAsync();
        await cluster.ProposeAsync("after");
        var restarted = await cluster.StartAsync(first.Name);

        Assert.NotEqual(first.Name, second.Name);
        Assert.True(second.Log.RaftTerm > raftTerm);
        await Task.WhenAll(cluster.Running.Select(member => member.Machine.UntilAsync("before", "after")));
        await restarted.Observer.Changed.UntilAsync(() => restarted.Observer.Coordinator is not null, "knows the coordinator");
    }

    [Fact]
    public async Task All_members_learn_the_coordinator_and_events_arrive_in_order()
    {
        await using var cluster = await ManualCluster.StartAsync(3);
        var coordinator = await cluster.CoordinatorAsync();
        foreach (var member in cluster.Running)
        {
            await member.Observer.Changed.UntilAsync(() => member.Observer.Coordinator == coordinator.Name, $"{member.Name} knows {coordinator.Name}");
        }

        var raftTerm = coordinator.Observer.LeadsIn!.Value;
        await coordinator.Log.ResignAsync(Token);
        await coordinator.Observer.Changed.UntilAsync(() => coordinator.Observer.Events.Contains($"ceased {raftTerm}"), "ceased");

        var events = coordinator.Observer.Events;
        Assert.True(Array.IndexOf(events, $"became {raftTerm}") < Array.IndexOf(events, $"ceased {raftTerm}"));
        Assert.False(await coordinator.Log.ConfirmLeadershipAsync(raftTerm, true, Token));
    }

    [Fact]
    public async Task An_unreachable_coordinator_steps_down_and_is_not_reelected()
    {
        await using var cluster = await RaftTestCluster.StartAsync(3);
        var unreachable = await cluster.CoordinatorAsync();

        unreachable.Port.IsReachable = false;
        await unreachable.Observer.Changed.UntilAsync(() => unreachable.Observer.LeadsIn is null, "gives up");
        var second = await cluster.CoordinatorAsync();
        await cluster.StopAsync(second.Name);
        var third = await cluster.CoordinatorAsync();

        Assert.NotEqual(unreachable.Name, second.Name);
        Assert.NotEqual(unreachable.Name, third.Name);
    }

    /// <summary>The election timeout is as long as the test's own timeout.</summary>
    [Fact]
    public async Task A_coordinator_that_is_known_to_be_gone_is_replaced_before_any_election_timeout()
    {
        await using var cluster = new RaftTestCluster(5) { LowerElectionTimeout = TimeSpan.FromMinutes(2) };
        await cluster.StartAllAsync();
        cluster.Member("m1").Log.Node.Campaign();
        List<string> proposed = [];
        foreach (var lost in new[] { "m1", "m2" })
        {
            var coordinator = await cluster.CoordinatorAsync();
            Assert.Equal(lost, coordinator.Name);
            var raftTerm = coordinator.Observer.LeadsIn!.Value;
            var others = cluster.Running.Where(member => member.Name != lost).OrderBy(member => member.Name, StringComparer.Ordinal).ToArray();
            await Task.WhenAll(others.Select(member => member.Observer.Changed.UntilAsync(() => member.Observer.Coordinator == lost, "knows")));

            // A member whose log is behind is not elected.
            proposed.Add($"by {lost}");
            await cluster.ProposeAsync(proposed[^1]);
            await Task.WhenAll(others.Select(member => member.Machine.UntilAsync([.. proposed])));
            await cluster.StopAsync(lost);

            // The first member in the succession campaigns at once, and needs the votes of members that already know of the loss.
            for (var rank = others.Length - 1; rank >= 0; rank--)
            {
                others[rank].Log.ReplaceCoordinator(lost, raftTerm, rank);
            }
        }

        Assert.Equal("m3", (await cluster.CoordinatorAsync()).Name);
        await cluster.ProposeAsync("a");
    }

    /// <summary>An overloaded process can lose its own session, and then find no listener at an address that it does not own.</summary>
    [Theory]
    [InlineData(1)]
    [InlineData(3)]
    public async Task A_member_does_not_campaign_to_replace_itself(int size)
    {
        await using var cluster = await ManualCluster.StartEmptyAsync(size);
        var coordinator = await cluster.CoordinatorAsync();
        var raftTerm = coordinator.Observer.LeadsIn!.Value;

        await Task.Run(() => coordinator.Log.ReplaceCoordinator(coordinator.Name, raftTerm, rank: 0), Token).WaitAsync(TimeSpan.FromMinutes(1), Token);

        Assert.False(coordinator.Log.Timer.Replaces(raftTerm));
    }

    [Fact]
    public async Task A_resigned_coordinator_is_replaced_before_any_election_timeout_although_every_vote_is_needed()
    {
        await using var cluster = new RaftTestCluster(2) { LowerElectionTimeout = TimeSpan.FromMinutes(2) };
        await cluster.StartAllAsync();
        cluster.Member("m1").Log.Node.Campaign();
        var (first, second) = (await cluster.CoordinatorAsync(), cluster.Member("m2"));
        await second.Observer.Changed.UntilAsync(() => second.Observer.Coordinator == "m1", "knows");
        var raftTerm = first.Observer.LeadsIn!.Value;

        await first.Log.ResignAsync(Token);
        Assert.Null(first.Observer.LeadsIn);
        second.Log.ReplaceCoordinator("m1", raftTerm, rank: 0);

        Assert.Equal("m2", (await cluster.CoordinatorAsync()).Name);
    }

    /// <summary>
    /// A coordinator that also leads an election resigns for that reason (docs/design/raft.md). It must not be reelected each time.
    /// </summary>
    [LongFact]
    public async Task A_resigned_coordinator_lets_another_member_be_elected()
    {
        // The others campaign earlier by at least this timeout, which outlasts the pauses of a busy machine.
        await using var cluster = new RaftTestCluster(3) { LowerElectionTimeout = TimeSpan.FromSeconds(3) };
        await cluster.StartAllAsync();
        for (var round = 0; round < 3; round++)
        {
            var before = await cluster.CoordinatorAsync();
            await before.Log.ResignAsync(Token);
            await before.Observer.Changed.UntilAsync(() => before.Observer.LeadsIn is null, "ceased");

            Assert.NotEqual(before.Name, (await cluster.CoordinatorAsync()).Name);
        }
    }

    [Fact]
    public async Task A_new_coordinator_has_applied_all_earlier_entries_when_it_is_notified()
    {
        await using var cluster = await RaftTestCluster.StartAsync(3);
        for (var round = 0; round < 3; round++)
        {
            await Task.WhenAll(Enumerable.Range(0, 20).Select(number => cluster.ProposeAsync($"{round}.{number}")));
            var (before, raftTerm) = await cluster.LeadershipAsync();
            await before.Log.ResignAsync(Token);

            var (after, _) = await cluster.LeadershipAsync(afterRaftTerm: raftTerm);

            Assert.Equal(20 * (round + 1), after.Machine.Entries.Length);
        }
    }

    [Fact]
    public async Task Without_a_quorum_nothing_is_confirmed_and_the_leadership_ends()
    {
        await using var cluster = await RaftTestCluster.StartAsync(3);
        var (coordinator, raftTerm) = await cluster.LeadershipAsync();

        foreach (var other in cluster.Names.Where(name => name != coordinator.Name).ToArray())
        {
            await cluster.StopAsync(other);
        }

        Assert.False(await coordinator.Log.ConfirmLeadershipAsync(raftTerm, true, Token));
        await coordinator.Observer.Changed.UntilAsync(() => coordinator.Observer is { LeadsIn: null, Coordinator: null }, "ceased, and knows nobody");
        await Assert.ThrowsAsync<NotCoordinatorException>(() => coordinator.ProposeAsync("x"));
    }

    [Fact]
    public async Task A_proposal_ends_when_the_quorum_is_lost()
    {
        await using var cluster = await RaftTestCluster.StartAsync(3);
        await cluster.ProposeAsync("a");
        var coordinator = await cluster.CoordinatorAsync();
        foreach (var other in cluster.Names.Where(name => name != coordinator.Name).ToArray())
        {
            cluster.Network.Silence(other);
        }

        // It has not yet noticed that it lost the quorum.
        await Assert.ThrowsAsync<NotCoordinatorException>(() => coordinator.ProposeAsync("b"));
    }

    [Fact]
    public async Task A_silent_member_blocks_neither_elections_nor_shutdown()
    {
        await using var cluster = new RaftTestCluster(3) { SnapshotTimeout = TimeSpan.FromMinutes(5) };
        await cluster.StartAllAsync();
        var first = await cluster.CoordinatorAsync();
        await cluster.ProposeAsync("before");

        cluster.Network.Silence(first.Name);
        await first.Log.ResignAsync(Token);
        foreach (var other in cluster.Running.Where(member => member != first))
        {
            await other.Observer.Changed.UntilAsync(
                () => other.Observer.Coordinator is { } name && name != first.Name, $"{other.Name} knows a new coordinator");
        }

        // A log that cannot be closed would be abandoned only after SnapshotTimeout.
        await cluster.StopAllAsync().WaitAsync(TimeSpan.FromMinutes(1), Token);
    }

    [Fact]
    public async Task Stopping_twice_or_before_the_start_does_nothing()
    {
        await using var cluster = await RaftTestCluster.StartAsync(1);
        var member = cluster.Member("m1");
        await member.DisposeAsync();
        await member.DisposeAsync();

        await using var unstarted = new RaftTestMember(cluster, cluster.SettingsOf("m1"));
    }
}
