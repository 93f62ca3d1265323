using Failover.Raft;
using Failover.Storage;

namespace Failover.Tests.Raft;

/// <summary>Heartbeats keep a coordinator in office, and prove that it is.</summary>
public sealed class HeartbeatTests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task They_keep_the_coordinator_in_office_and_it_is_replaced_when_they_end()
    {
        await using var cluster = await StartPatientAsync();
        var (coordinator, others) = await SettledAsync(cluster);
        var raftTerm = coordinator.Observer.LeadsIn!.Value;
        var (beats, enough) = (0, new Signal());
        cluster.Network.Sending = (from, _, _) =>
        {
            beats += from == coordinator.Name ? 1 : 0;
            enough.Raise();
        };

        // Two to each in every election timeout, so this is several of the longest.
        await enough.UntilAsync(() => beats >= 32, "heartbeats");
        Assert.All(cluster.Running, member => Assert.Equal(raftTerm, member.Log.RaftTerm));

        cluster.Network.Silence(coordinator.Name);
        await coordinator.Observer.Changed.UntilAsync(() => coordinator.Observer.LeadsIn is null, "given up");
        await others[0].Observer.Changed.UntilAsync(() => others.Any(other => other.Observer.LeadsIn > raftTerm), "replaced");
        Assert.False(await coordinator.Log.ConfirmLeadershipAsync(raftTerm, isUrgent: true, Token));
    }

    /// <summary>One frame there and one back is a round, and there is no other.</summary>
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Rule2_a_round_of_them_proves_that_a_member_still_leads(bool isUrgent)
    {
        await using var cluster = await StartPatientAsync();
        var (coordinator, others) = await SettledAsync(cluster);
        var raftTerm = coordinator.Observer.LeadsIn!.Value;
        Assert.True(await coordinator.Log.ConfirmLeadershipAsync(raftTerm, isUrgent, Token));

        // What it says arrives; what the others answer does not.
        Array.ForEach(others, other => cluster.Network.Cut(other.Name, coordinator.Name));
        Assert.False(await coordinator.Log.ConfirmLeadershipAsync(raftTerm, isUrgent, Token));
    }

    /// <summary>The entry may end the voter set, and the next leader may still overwrite it (docs/design/membership.md).</summary>
    [Fact]
    public async Task A_follower_does_not_apply_an_entry_that_it_has_only_stored()
    {
        await using var cluster = new RaftTestCluster(2) { LowerElectionTimeout = TimeSpan.FromSeconds(1) };
        await cluster.StartAllAsync();
        var (coordinator, others) = await SettledAsync(cluster);
        var (follower, committed) = (others[0], others[0].Log.Storage.LastEntryIndex);
        var acknowledged = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        cluster.Network.Loses = (from, _, _) =>
        {
            if (from == follower.Name && follower.Log.Storage.LastEntryIndex > committed)
            {
                acknowledged.TrySetResult();
            }

            return from == follower.Name && acknowledged.Task.IsCompleted;
        };

        await Assert.ThrowsAsync<NotCoordinatorException>(() => coordinator.ProposeAsync("b"));
        await acknowledged.Task.WaitAsync(Token);

        Assert.Equal(committed, follower.Log.Storage.LastCommittedEntryIndex);
        Assert.Equal(["a"], follower.Machine.Entries);
    }

    /// <summary>The entry may say that others vote by now, who have elected another coordinator (docs/design/membership.md).</summary>
    [Fact]
    public async Task Rule2_a_member_that_has_not_applied_what_others_know_to_be_committed_proves_nothing()
    {
        await using var cluster = new RaftTestCluster(3) { LowerElectionTimeout = TimeSpan.FromSeconds(1) };
        using var goesOn = new ManualResetEventSlim();
        string? slow = null;
        await Task.WhenAll(cluster.Names.Select(name => cluster.StartAsync(name, new ListMachine
        {
            Applying = _ =>
            {
                if (Volatile.Read(ref slow) == name)
                {
                    goesOn.Wait(Token);
                }
            },
        })));
        var (coordinator, others) = await SettledAsync(cluster);
        var raftTerm = coordinator.Observer.LeadsIn!.Value;
        Volatile.Write(ref slow, coordinator.Name);
        var proposal = coordinator.ProposeAsync("b");
        await Task.WhenAll(others.Select(other => other.Machine.UntilAsync("a", "b")));

        var (beats, enough) = (0, new Signal());
        var confirmation = coordinator.Log.ConfirmLeadershipAsync(raftTerm, isUrgent: true, Token);
        cluster.Network.Sending = (from, _, _) =>
        {
            beats += from == coordinator.Name ? 1 : 0;
            enough.Raise();
        };
        await enough.UntilAsync(() => beats >= 16, "heartbeats");
        var isEarly = confirmation.IsCompleted;
        goesOn.Set();

        Assert.False(isEarly);
        Assert.True(await confirmation);
        await proposal;
    }

    /// <summary>
    /// What it has inherited may say that others vote by now (docs/design/membership.md). A member whose disk hangs answers heartbeats, and stores nothing.
    /// </summary>
    [Fact]
    public async Task Rule2_a_member_that_was_elected_proves_nothing_before_it_has_applied_an_entry_of_its_own()
    {
        await using var cluster = new RaftTestCluster(3) { LowerElectionTimeout = TimeSpan.FromMinutes(2), SnapshotTimeout = TimeSpan.FromMinutes(5) };
        using var goesOn = new ManualResetEventSlim();
        var hangs = false;
        await Task.WhenAll(cluster.Names.Select(name => cluster.StartAsync(name, freeSpace: path =>
        {
            if (name == "m3" && Volatile.Read(ref hangs))
            {
                goesOn.Wait(Token);
            }

            return DiskSpace.Free(path);
        })));
        var (elected, other) = (cluster.Member("m2"), cluster.Member("m3"));
        cluster.Member("m1").Log.Node.Campaign();
        await SettledAsync(cluster);
        var before = elected.Log.RaftTerm;
        await cluster.StopAsync("m1");
        Volatile.Write(ref hangs, true);
        try
        {
            other.Log.ReplaceCoordinator("m1", before, rank: 1);
            elected.Log.ReplaceCoordinator("m1", before, rank: 0);
            await other.Observer.Changed.UntilAsync(() => other.Observer.Coordinator == elected.Name, $"{other.Name} follows");
            var (answer, raftTerm) = (elected.Log.Storage.Progress!.ConfirmAsync(), elected.Log.RaftTerm);
            elected.Log.Node.SendHeartbeats();
            await answer.WaitAsync(Token);

            Assert.False(await elected.Log.ConfirmLeadershipAsync(raftTerm, isUrgent: true, Token));

            goesOn.Set();
            await elected.Observer.Changed.UntilAsync(() => elected.Observer.LeadsIn == raftTerm, $"{elected.Name} leads");
            Assert.True(await elected.Log.ConfirmLeadershipAsync(raftTerm, isUrgent: true, Token));
        }
        finally
        {
            goesOn.Set();
        }
    }

    /// <summary>See docs/design/raft.md. A driver that is busy, but gets on, does not hang.</summary>
    [Fact]
    public async Task A_coordinator_whose_driver_hangs_is_replaced_and_takes_part_all_the_same()
    {
        await using var cluster = await StartPatientAsync();
        var (coordinator, _) = await SettledAsync(cluster);
        var raftTerm = coordinator.Observer.LeadsIn!.Value;
        var (beats, getsOn, enough) = (0, true, new Signal());
        cluster.Network.Sending = (from, _, _) =>
        {
            beats += from == coordinator.Name ? 1 : 0;
            coordinator.Observer.BusySince = TimeSpan.FromSeconds(getsOn ? beats : 1);
            enough.Raise();
        };
        await enough.UntilAsync(() => beats / 2 * coordinator.Settings.Timing.HeartbeatInterval > 2 * coordinator.Settings.HungDriverTimeout, "heartbeats");
        Assert.Equal(raftTerm, coordinator.Observer.LeadsIn);

        getsOn = false;
        await coordinator.Observer.Changed.UntilAsync(() => coordinator.Observer.LeadsIn is null, "given up");
        await cluster.ProposeAsync("b");
        await Task.WhenAll(cluster.Running.Select(member => member.Machine.UntilAsync("a", "b")));
    }

    /// <summary>What only it has would keep the others from being elected: it must bring them that first.</summary>
    [Fact]
    public async Task A_member_whose_driver_hangs_and_that_alone_can_be_elected_coordinates_for_as_long_as_that_is_so()
    {
        await using var cluster = await StartPatientAsync();
        var (coordinator, others) = await SettledAsync(cluster);
        await cluster.StopAsync(others[0].Name);
        await cluster.ProposeAsync("b");
        await others[1].Machine.UntilAsync("a", "b");
        coordinator.Observer.BusySince = TimeSpan.FromSeconds(1);
        await others[1].Observer.Changed.UntilAsync(() => others[1].Observer.LeadsIn is not null, $"{others[1].Name} leads");
        var raftTerm = others[1].Log.RaftTerm;
        await cluster.StopAsync(others[1].Name);

        var last = await cluster.StartAsync(others[0].Name);
        await last.Observer.Changed.UntilAsync(() => last.Observer.LeadsIn is not null, $"{last.Name} leads");
        Assert.Equal(["a", "b"], last.Machine.Entries);

        // One election of each. Whoever resigns before that is elected again and again: eight were seen, until chance ended it.
        Assert.InRange(last.Log.RaftTerm, raftTerm + 2, raftTerm + 5);
    }

    /// <summary>They may be under way still when the coordinator says that it ceases.</summary>
    [Fact]
    public async Task Of_a_coordinator_that_is_being_replaced_none_counts()
    {
        await using var cluster = new RaftTestCluster(3) { LowerElectionTimeout = TimeSpan.FromMinutes(2) };
        await cluster.StartAllAsync();
        cluster.Member("m1").Log.Node.Campaign();
        var (coordinator, others) = await SettledAsync(cluster);
        var raftTerm = coordinator.Observer.LeadsIn!.Value;
        Assert.True(others[0].Log.Timer.HasLiveLeader);

        others[0].Log.ReplaceCoordinator(coordinator.Name, raftTerm, rank: 1);
        others[0].Log.Timer.OnLeaderMessage(raftTerm);

        Assert.False(others[0].Log.Timer.HasLiveLeader);
    }

    /// <summary>What beats must not be delayed for an election timeout: by then a follower stands.</summary>
    private static async Task<RaftTestCluster> StartPatientAsync()
    {
        var cluster = new RaftTestCluster(3) { LowerElectionTimeout = TimeSpan.FromSeconds(1) };
        await cluster.StartAllAsync();
        return cluster;
    }

    /// <summary>A coordinator, and two followers that know it and have an entry of it.</summary>
    private static async Task<(RaftTestMember Coordinator, RaftTestMember[] Others)> SettledAsync(RaftTestCluster cluster)
    {
        await cluster.ProposeAsync("a");
        var coordinator = await cluster.CoordinatorAsync();
        RaftTestMember[] others = [.. cluster.Running.Where(member => member != coordinator)];
        await Task.WhenAll(others.Select(other => other.Machine.UntilAsync("a")));
        return (coordinator, others);
    }
}
