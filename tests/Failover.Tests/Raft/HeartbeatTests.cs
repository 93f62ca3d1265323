using System.Collections.Concurrent;
using Failover.Raft;
using Failover.Storage;

namespace Failover.Tests.Raft;

/// <summary>Heartbeats maintain and confirm a coordinator's Raft leadership.</summary>
public sealed class HeartbeatTests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Heartbeats_keep_the_coordinator_and_it_is_replaced_when_they_stop()
    {
        await using var cluster = await StartWithLongTimeoutsAsync();
        var (coordinator, others) = await SettledAsync(cluster);
        var raftTerm = coordinator.Observer.LeadsIn!.Value;
        var (beats, enough) = (0, new Signal());
        cluster.Network.Sending = (from, _, _) =>
        {
            beats += from == coordinator.Name ? 1 : 0;
            enough.Raise();
        };

        // Each follower gets two per election timeout, so this spans several upper timeouts.
        await enough.UntilAsync(() => beats >= 32, "heartbeats");
        Assert.All(cluster.Running, member => Assert.Equal(raftTerm, member.Log.RaftTerm));

        cluster.Network.Silence(coordinator.Name);
        await coordinator.Observer.Changed.UntilAsync(() => coordinator.Observer.LeadsIn is null, "given up");
        await others[0].Observer.Changed.UntilAsync(() => others.Any(other => other.Observer.LeadsIn > raftTerm), "replaced");
        Assert.False(await coordinator.Log.ConfirmLeadershipAsync(raftTerm, isUrgent: true, Token));
    }

    /// <summary>A follower closes a channel that stays silent, and a starved coordinator could not accept the next one.</summary>
    [Fact]
    public async Task A_ping_gets_a_response_on_the_reader_thread_and_a_real_pre_vote_does_not()
    {
        await using var cluster = await ManualCluster.StartEmptyAsync(3);
        var (coordinator, others) = await SettledAsync(cluster);
        var preVote = new RaftRequest.Vote(coordinator.Log.RaftTerm + 1, 0, 0, IsPreVote: true);

        // The request that earlier releases send.
        var ping = RaftRequest.Decode(new RaftRequest.Vote(0, 0, 0, IsPreVote: true).Encode());

        Assert.Equal(RaftVerdict.No, coordinator.Log.Node.TryHandleInline(others[0].Name, ping)?.Verdict);
        Assert.Equal(RaftVerdict.No, others[0].Log.Node.TryHandleInline(coordinator.Name, ping)?.Verdict);
        Assert.Null(coordinator.Log.Node.TryHandleInline(others[0].Name, preVote));
    }

    /// <summary>A round is exactly one request frame and one response frame.</summary>
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Rule2_a_heartbeat_round_confirms_the_leadership(bool isUrgent)
    {
        await using var cluster = await StartWithLongTimeoutsAsync();
        var (coordinator, others) = await SettledAsync(cluster);
        var raftTerm = coordinator.Observer.LeadsIn!.Value;
        Assert.True(await coordinator.Log.ConfirmLeadershipAsync(raftTerm, isUrgent, Token));

        // Its requests arrive, but the responses do not.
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

    /// <summary>The entry may contain a new voter set, which has elected another coordinator (docs/design/membership.md).</summary>
    [Fact]
    public async Task Rule2_a_member_that_has_not_applied_entries_committed_elsewhere_confirms_nothing()
    {
        await using var cluster = ManualCluster.Create(3);
        using var resume = new ManualResetEventSlim();
        string? slow = null;
        await Task.WhenAll(cluster.Names.Select(name => cluster.StartAsync(name, new ListMachine
        {
            Applying = _ =>
            {
                if (Volatile.Read(ref slow) == name)
                {
                    resume.Wait(Token);
                }
            },
        })));
        cluster.Member("m1").Log.Node.Campaign();
        var (coordinator, others) = await SettledAsync(cluster);
        var raftTerm = coordinator.Observer.LeadsIn!.Value;
        Volatile.Write(ref slow, coordinator.Name);
        var proposal = coordinator.ProposeAsync("b");
        await Task.WhenAll(others.Select(other => other.Machine.UntilAsync("a", "b")));

        var confirmation = coordinator.Log.ConfirmLeadershipAsync(raftTerm, isUrgent: true, Token);
        for (var round = 0; round < 8; round++)
        {
            var acknowledged = coordinator.Log.Storage.Progress!.ConfirmAsync();
            coordinator.Log.Node.SendHeartbeats();
            await acknowledged.SoonAsync();
        }

        var isEarly = confirmation.IsCompleted;
        resume.Set();

        Assert.False(isEarly);
        Assert.True(await confirmation);
        await proposal;
    }

    /// <summary>
    /// An inherited entry may contain a new voter set (docs/design/membership.md). A member whose disk hangs responds to heartbeats but
    /// stores nothing.
    /// </summary>
    [Fact]
    public async Task Rule2_a_new_leader_confirms_nothing_before_it_has_applied_an_entry_of_its_own_term()
    {
        await using var cluster = new RaftTestCluster(3) { LowerElectionTimeout = TimeSpan.FromMinutes(2), SnapshotTimeout = TimeSpan.FromMinutes(5) };
        using var resume = new ManualResetEventSlim();
        var hangs = false;
        await Task.WhenAll(cluster.Names.Select(name => cluster.StartAsync(name, freeSpace: path =>
        {
            if (name == "m3" && Volatile.Read(ref hangs))
            {
                resume.Wait(Token);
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
            var (response, raftTerm) = (elected.Log.Storage.Progress!.ConfirmAsync(), elected.Log.RaftTerm);
            elected.Log.Node.SendHeartbeats();
            await response.WaitAsync(Token);

            Assert.False(await elected.Log.ConfirmLeadershipAsync(raftTerm, isUrgent: true, Token));

            resume.Set();
            await elected.Observer.Changed.UntilAsync(() => elected.Observer.LeadsIn == raftTerm, $"{elected.Name} leads");
            Assert.True(await elected.Log.ConfirmLeadershipAsync(raftTerm, isUrgent: true, Token));
        }
        finally
        {
            resume.Set();
        }
    }

    /// <summary>A busy driver that makes progress is not hung (docs/design/raft.md).</summary>
    [Fact]
    public async Task A_coordinator_with_a_hung_driver_is_replaced_and_still_participates()
    {
        await using var cluster = await StartWithLongTimeoutsAsync();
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

    /// <summary>With these timings, a hung driver would be replaced after about three seconds (see <see cref="DiskTimeout"/>).</summary>
    [Fact]
    public async Task A_coordinator_with_long_timeouts_resigns_only_when_a_write_has_been_pending_for_ten_seconds()
    {
        await using var cluster = new RaftTestCluster(3) { LowerElectionTimeout = TimeSpan.FromSeconds(1) };
        using var resume = new ManualResetEventSlim();
        string? hung = null;
        await Task.WhenAll(cluster.Names.Select(name => cluster.StartAsync(name, freeSpace: path =>
        {
            if (name == Volatile.Read(ref hung))
            {
                resume.Wait(Token);
            }

            return DiskSpace.Free(path);
        })));
        var (coordinator, _) = await SettledAsync(cluster);
        var began = TimeProvider.System.GetTimestamp();
        Volatile.Write(ref hung, coordinator.Name);
        Task proposal = Task.Run(() => coordinator.ProposeAsync("b"), Token);
        try
        {
            await coordinator.Logger.NextAsync(4014);

            Assert.InRange(TimeProvider.System.GetElapsedTime(began), TimeSpan.FromSeconds(10), TimeSpan.MaxValue);
        }
        finally
        {
            resume.Set();
            await proposal.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);
        }
    }

    /// <summary>Each new coordinator begins the decision again, as when it must close a session that leads very many elections.</summary>
    [Fact]
    public async Task A_decision_that_exceeds_the_hang_limit_on_every_voter_is_eventually_completed()
    {
        await using var cluster = new RaftTestCluster(3) { LowerElectionTimeout = TimeSpan.FromMilliseconds(150) };
        await cluster.StartAllAsync();
        var settings = cluster.Member("m1").Settings;
        var framesNeeded = 2 * (3 * settings.HungDriverTimeout / settings.Timing.HeartbeatInterval);
        var framesByTerm = new ConcurrentDictionary<long, int>();
        var observers = cluster.Running.ToDictionary(member => member.Name, member => member.Observer);
        var sent = new Signal();
        cluster.Network.Sending = (from, _, _) =>
        {
            if (observers[from].LeadsIn is not { } raftTerm)
            {
                observers[from].BusySince = null;
                return;
            }

            observers[from].BusySince = TimeSpan.FromSeconds(raftTerm);
            framesByTerm.AddOrUpdate(raftTerm, 1, (_, frames) => frames + 1);
            sent.Raise();
        };

        await sent.UntilAsync(() => framesByTerm.Values.Any(frames => frames > framesNeeded), "a coordinator has outlasted the decision");
    }

    /// <summary>Entries that only this member has would prevent the others from being elected, so it must replicate them first.</summary>
    [Fact]
    public async Task A_member_with_a_hung_driver_coordinates_only_while_no_other_can_be_elected()
    {
        await using var cluster = await StartWithLongTimeoutsAsync();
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

        // One election for each. A member that resigns earlier is reelected repeatedly; up to eight times were observed.
        Assert.InRange(last.Log.RaftTerm, raftTerm + 2, raftTerm + 5);
    }

    /// <summary>Heartbeats may still be in flight when the coordinator announces that it steps down.</summary>
    [Fact]
    public async Task Heartbeats_of_a_coordinator_that_is_being_replaced_are_ignored()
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

    /// <summary>Uses long timeouts, because a follower campaigns if heartbeats are delayed for an election timeout.</summary>
    private static async Task<RaftTestCluster> StartWithLongTimeoutsAsync()
    {
        var cluster = new RaftTestCluster(3) { LowerElectionTimeout = TimeSpan.FromSeconds(1) };
        await cluster.StartAllAsync();
        return cluster;
    }

    /// <summary>A coordinator, and two followers that know it and have one of its entries.</summary>
    private static async Task<(RaftTestMember Coordinator, RaftTestMember[] Others)> SettledAsync(RaftTestCluster cluster)
    {
        await cluster.ProposeAsync("a");
        var coordinator = await cluster.CoordinatorAsync();
        RaftTestMember[] others = [.. cluster.Running.Where(member => member != coordinator)];
        await Task.WhenAll(others.Select(other => other.Machine.UntilAsync("a")));
        return (coordinator, others);
    }
}
