using Failover.Raft;
using Failover.Sessions;

namespace Failover.Tests.Raft;

/// <summary>A pause of the whole process is not taken for the silence of other members.</summary>
public sealed class PauseTests
{
    private static readonly Timing Timing = Timing.Default;
    private static readonly ElectionTimeouts Timeouts = new(Timing, backoffFactor: 1, TimeSpan.Zero, mayHaveSlowerLeader: false);
    private static readonly TimeSpan Pause = TimeSpan.FromDays(1);

    [Fact]
    public async Task A_cluster_keeps_its_coordinator_after_a_pause_of_its_machine()
    {
        var time = new PausableTime();
        await using var cluster = new RaftTestCluster(3) { LowerElectionTimeout = TimeSpan.FromMinutes(30), Time = time };
        await cluster.StartAllAsync();
        var coordinator = cluster.Member("m1");
        coordinator.Log.Node.Campaign();
        await cluster.ProposeAsync("a");
        await Task.WhenAll(cluster.Running.Select(member => member.Machine.UntilAsync("a")));
        var (term, progress) = (coordinator.Log.RaftTerm, coordinator.Log.Storage.Progress!);
        await coordinator.Log.ConfirmLeadershipAsync(term, isUrgent: true, TestContext.Current.CancellationToken);

        time.Skipped = Pause;
        foreach (var member in cluster.Running.OrderByDescending(member => member.Name))
        {
            member.Log.Heartbeats.Wake();
        }

        await Eventually.TrueAsync(() =>
        {
            // A channel on which a request was pending during the pause is reopened, and needs another heartbeat.
            coordinator.Log.Heartbeats.Wake();
            return progress.TimeSinceQuorum < Pause || progress.Ended.IsCancellationRequested;
        });
        await cluster.ProposeAsync("b");
        Assert.Equal(term, coordinator.Observer.LeadsIn);
    }

    [Theory]
    [InlineData(false, 7)]
    [InlineData(true, 6)]
    public void A_coordinator_resigns_only_after_unanswered_heartbeats(bool wasPaused, int heartbeats)
    {
        var progress = new ReplicationProgress(new VoterSet("a", ["a", "b", "c"]), raftTerm: 1, TimeSpan.Zero);
        var (now, sent) = (wasPaused ? Pause : Timing.HeartbeatInterval, 0);

        for (; !Timeouts.IsQuorumLost(progress.CountSilence(now, Timing.HeartbeatInterval)); now += Timing.HeartbeatInterval)
        {
            sent++;
        }

        Assert.Equal(heartbeats, sent);
    }

    [Fact]
    public void A_follower_waits_for_one_more_heartbeat_after_a_pause_but_only_once()
    {
        var schedule = new ElectionSchedule(Timing, TimeSpan.Zero, random: () => 0);
        schedule.OnLeaderMessage(raftTerm: 1, TimeSpan.Zero);

        schedule.OnPaused(Pause, Timeouts);
        Assert.Equal(Timing.HeartbeatInterval, schedule.UntilCampaign(Pause, Timeouts));

        schedule.OnPaused(2 * Pause, Timeouts);
        Assert.True(schedule.UntilCampaign(2 * Pause, Timeouts) < TimeSpan.Zero);
    }

    [Fact]
    public void A_pause_does_not_postpone_an_early_election()
    {
        var schedule = new ElectionSchedule(Timing, TimeSpan.Zero, random: () => 0);
        schedule.OnLeaderMessage(raftTerm: 1, TimeSpan.Zero);
        schedule.OnLeaderLost(raftTerm: 1, rank: 0, TimeSpan.Zero);

        schedule.OnPaused(Pause, Timeouts);

        Assert.Equal(-Pause, schedule.UntilCampaign(Pause, Timeouts));
    }

    private sealed class PausableTime : TimeProvider
    {
        public TimeSpan Skipped { get; set; }

        public override long GetTimestamp() => base.GetTimestamp() + (long)(Skipped.TotalSeconds * TimestampFrequency);
    }
}
