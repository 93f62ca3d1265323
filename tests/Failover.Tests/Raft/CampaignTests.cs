using Failover.Raft;
using Failover.Storage;

namespace Failover.Tests.Raft;

/// <summary>A lost coordinator is replaced without waiting for any timeout, whatever arrives late or in the wrong order.</summary>
public sealed class CampaignTests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    /// <summary>m2 learns of the loss after m3, which has priority, and so rejects m3's request.</summary>
    [Fact]
    public async Task A_rejected_candidate_does_not_wait_for_the_lost_coordinator_and_yields()
    {
        await using var cluster = await ManualCluster.StartAsync(3);
        var (second, third) = (cluster.Member("m2"), cluster.Member("m3"));
        var term = third.Log.RaftTerm;
        var rejected = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        await cluster.StopAsync("m1");
        await Eventually.TrueAsync(() => third.Log.Node.Members.Any(member => member is { Name: "m1", Link.IsOpen: false }));
        third.Log.Node.Campaigns.Ended += () => rejected.TrySetResult();

        third.Log.ReplaceCoordinator("m1", term, rank: 0);
        await rejected.Task.WaitAsync(TimeSpan.FromMinutes(1), Token);
        second.Log.ReplaceCoordinator("m1", term, rank: 0);

        Assert.Equal("m2", (await cluster.CoordinatorAsync()).Name);
    }

    [Fact]
    public async Task A_rival_that_requests_a_vote_during_a_failing_campaign_gets_it()
    {
        var maxRivalWait = TimeSpan.FromSeconds(1);
        await using var cluster = await ManualCluster.StartAsync(3, time: new SuppressedTimeoutClock(maxRivalWait));
        var third = cluster.Member("m3");
        var term = third.Log.RaftTerm;
        var rival = new TaskCompletionSource<Task<RaftResponse>>(TaskCreationOptions.RunContinuationsAsynchronously);
        await cluster.StopAsync("m1");
        await Eventually.TrueAsync(() => third.Log.Node.Members.Any(member => member is { Name: "m1", Link.IsOpen: false }));
        cluster.Network.Sending = (from, _, frame) =>
        {
            if (from == "m2" && ManualCluster.ResponseIn(frame) is { Verdict: RaftVerdict.No })
            {
                rival.TrySetResult(third.Log.Node.HandleAsync("m2", new RaftRequest.Vote(term + 1, 2, term, IsPreVote: false)));
            }
        };

        third.Log.ReplaceCoordinator("m1", term, rank: 0);

        Assert.Equal(new RaftResponse(term + 1, RaftVerdict.Yes), await await rival.Task.WaitAsync(TimeSpan.FromMinutes(1), Token));
    }

    [Fact]
    public async Task A_turn_stays_due_when_a_late_heartbeat_arrives_before_the_campaign()
    {
        await using var cluster = await ManualCluster.StartAsync(2);
        var second = cluster.Member("m2");
        var term = second.Log.RaftTerm;
        await cluster.Member("m1").Log.ResignAsync(Token);

        // The first heartbeat restarts DotNext's timer, so the campaign cannot begin before the second.
        await second.Log.Node.HandleAsync("m1", LateHeartbeat(term));
        second.Log.Timer.OnLeaderLost(term, rank: 1);
        second.Log.Node.Campaign();
        await second.Log.Node.HandleAsync("m1", LateHeartbeat(term));

        Assert.Equal("m2", (await cluster.CoordinatorAsync()).Name);
    }

    [Fact]
    public async Task A_victory_counts_although_a_late_heartbeat_overtakes_the_vote()
    {
        await using var cluster = await ManualCluster.StartAsync(2);
        var second = cluster.Member("m2");
        var term = second.Log.RaftTerm;
        await cluster.Member("m1").Log.ResignAsync(Token);
        var votes = 0;
        cluster.Network.Sending = (from, _, frame) =>
        {
            if (from == "m1" && ManualCluster.ResponseIn(frame) is { Verdict: RaftVerdict.Yes } vote && vote.RaftTerm > term && ++votes == 1)
            {
                second.Log.Node.HandleAsync("m1", LateHeartbeat(term)).GetAwaiter().GetResult();
            }
        };

        second.Log.ReplaceCoordinator("m1", term, rank: 0);

        Assert.Equal("m2", (await cluster.CoordinatorAsync()).Name);
    }

    [Fact]
    public async Task A_follower_keeps_its_coordinator_after_stale_requests_and_a_needless_campaign()
    {
        await using var cluster = await ManualCluster.StartAsync(3);
        var follower = cluster.Member("m2");
        var campaigned = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        follower.Log.Node.Campaigns.Ended += () => campaigned.TrySetResult();
        RaftRequest[] stale =
        [
            new RaftRequest.Append(0, 0, 0, 0, []),
            new RaftRequest.Install(0, SnapshotFormat.Encode(new LogPosition(9, 0), "[]"u8)),
            new RaftRequest.Vote(0, 0, 0, IsPreVote: false),
        ];

        foreach (var request in stale)
        {
            await follower.UntilReadyToCampaignAsync();
            Assert.Equal(RaftVerdict.No, (await follower.Log.Node.HandleAsync("m3", request)).Verdict);
        }

        await follower.UntilReadyToCampaignAsync();
        follower.Log.Node.Campaign();
        await campaigned.Task.WaitAsync(TimeSpan.FromMinutes(1), Token);
        await follower.UntilReadyToCampaignAsync();
        await cluster.ProposeAsync("b");
        await follower.Machine.UntilAsync("a", "b");

        Assert.Equal(["coordinator m1"], follower.Observer.Events);
    }

    [Fact]
    public void A_round_trip_ignores_a_single_spike_and_a_slow_connect_and_is_bounded()
    {
        var (estimate, usual) = (new RoundTripEstimate(TimeProvider.System), TimeSpan.FromMilliseconds(1));

        estimate.Reset(TimeSpan.FromMinutes(1));
        Assert.Equal(RoundTripEstimate.Max, estimate.Value);
        estimate.Add(usual);
        Assert.Equal(usual, estimate.Value);
        estimate.Add(TimeSpan.FromSeconds(1));
        Assert.Equal(usual, estimate.Value);
        estimate.Add(TimeSpan.FromSeconds(1));
        Assert.Equal(TimeSpan.FromSeconds(1), estimate.Value);
    }

    private static RaftRequest.Append LateHeartbeat(long term) => new(term, 2, term, 2, []);
}
