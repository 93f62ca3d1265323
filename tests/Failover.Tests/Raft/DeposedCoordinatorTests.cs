using DotNext.Net.Cluster.Consensus.Raft;
using Failover.Leases;
using Failover.Raft;

namespace Failover.Tests.Raft;

public sealed class DeposedCoordinatorTests
{
    private static readonly BreakpointClock ClockWithoutPauses = new(TimeProvider.System, isDebugged: () => true);

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    /// <summary>DotNext sees neither the response to a heartbeat nor one that arrives after the majority's.</summary>
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Any_response_with_a_later_Raft_term_deposes_the_coordinator(bool isHeartbeat)
    {
        await using var cluster = await ManualCluster.StartAsync(3);
        var (coordinator, ahead) = (cluster.Member("m1"), cluster.Member("m3"));
        var term = coordinator.Log.RaftTerm;
        using var mayRespond = new ManualResetEventSlim(isHeartbeat);
        cluster.Network.Loses = (from, to, frame) =>
        {
            if (from == "m3" && ManualCluster.ResponseIn(frame)?.RaftTerm == term + 1)
            {
                mayRespond.Wait(Token);
            }

            return to == "m3" && ManualCluster.RequestIn(frame) is RaftRequest.Append append
                && append.RaftTerm == term && append.Entries.Count == 0 != isHeartbeat;
        };
        await ((IPersistentState)ahead.Log.Storage).UpdateTermAsync(term + 1, resetLastVote: true, Token);

        if (isHeartbeat)
        {
            await Eventually.TrueAsync(() =>
            {
                coordinator.Log.Node.SendHeartbeats();
                return !coordinator.Log.Node.Leads;
            });
        }
        else
        {
            await coordinator.ProposeAsync("b");
            mayRespond.Set();
        }

        await coordinator.Observer.Changed.UntilAsync(() => coordinator.Observer.LeadsIn is null, "steps down");
        await Eventually.TrueAsync(() => coordinator.Log.RaftTerm == term + 1);
        var successor = cluster.Member("m2");
        successor.Log.ReplaceCoordinator("m1", term, rank: 0);
        await Eventually.TrueAsync(() =>
        {
            // DotNext grants no vote for 10 ms after a round, and this cluster has no election timer to repeat a failed campaign.
            successor.Log.Node.Campaign();
            return successor.Observer.LeadsIn is not null;
        });
        await cluster.ProposeAsync("c");
        await ahead.Machine.UntilAsync(isHeartbeat ? ["a", "c"] : ["a", "b", "c"]);
    }

    /// <summary>DotNext may depose it without a resignation, and it must then vote for a successor at once.</summary>
    [Fact]
    public async Task A_coordinator_denies_votes_only_while_it_leads()
    {
        await using var cluster = await ManualCluster.StartAsync(3);
        var coordinator = cluster.Member("m1").Log;

        Assert.True(coordinator.Node.HasLiveLeader);
        Assert.False(coordinator.Timer.HasLiveLeader);
    }

    [Fact]
    public async Task A_coordinator_to_which_no_voter_can_connect_steps_down_and_names_its_address()
    {
        await using var cluster = await RaftTestCluster.StartAsync(3);
        await cluster.ProposeAsync("a");
        var unreachable = await cluster.CoordinatorAsync();

        cluster.Network.RefuseConnectionsTo(unreachable.Name);
        await unreachable.Observer.Changed.UntilAsync(() => unreachable.Observer.LeadsIn is null, "steps down");
        var warning = await unreachable.Logger.WaitForAsync(3103);

        Assert.Contains(unreachable.Settings.Members[unreachable.Name].ToString()!, warning, StringComparison.Ordinal);
        Assert.False(unreachable.Log.Node.MayCampaign);
        Assert.NotEqual(unreachable.Name, (await cluster.CoordinatorAsync()).Name);

        cluster.Network.RefuseConnectionsTo(null);
        await cluster.ProposeAsync("b");
        await unreachable.Machine.UntilAsync("a", "b");
        Assert.True(unreachable.Log.Node.MayCampaign);
    }

    [Fact]
    public async Task A_starved_coordinator_that_accepts_no_connections_blames_its_thread_pool_and_not_its_address()
    {
        // A pause of the process would count toward the time without connections, but not toward the starvation.
        await using var cluster = new RaftTestCluster(3) { LowerElectionTimeout = TimeSpan.FromSeconds(1), Time = ClockWithoutPauses };
        await cluster.StartAllAsync();
        await cluster.ProposeAsync("a");
        var starved = await cluster.CoordinatorAsync();
        var raftTerm = starved.Log.RaftTerm;

        starved.Observer.StarvedSince = TimeSpan.Zero;
        cluster.Network.RefuseConnectionsTo(starved.Name);
        var resignation = await starved.Logger.WaitForAsync(4068, $"Raft term {raftTerm} ");

        // After the resignation, only the check for the warning probes the pool, and the third such check would log it.
        var probes = starved.Observer.Probes;
        await Eventually.TrueAsync(() => starved.Observer.Probes > probes + 3);

        Assert.Contains("(ThreadPoolStarved)", resignation, StringComparison.Ordinal);
        Assert.Empty(starved.Logger.Of(3103));
        starved.Observer.StarvedSince = null;
        await starved.Logger.WaitForAsync(3103);
    }
}
