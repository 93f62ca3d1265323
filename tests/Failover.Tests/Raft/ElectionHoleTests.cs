using DotNext.Net.Cluster.Consensus.Raft;
using Failover.Configuration;
using Failover.Raft;

namespace Failover.Tests.Raft;

public sealed class ElectionHoleTests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Of_two_members_the_better_log_wins_although_the_other_has_the_higher_Raft_term()
    {
        await using var cluster = await RaftTestCluster.StartAsync(3);
        var (better, worse) = ("m1", "m2");
        await cluster.ProposeAsync("a");
        await cluster.StopAsync(worse);
        await cluster.ProposeAsync("b");
        await cluster.Member(better).Machine.UntilAsync("a", "b");
        await cluster.StopAllAsync();
        var raftTerm = await RaiseRaftTermAsync(cluster.SettingsOf(worse));

        // The third member stays down. Neither of the two grants the other its pre-vote.
        await Task.WhenAll(cluster.StartAsync(worse), cluster.StartAsync(better));
        var follower = cluster.Member(worse);
        await follower.Machine.UntilAsync("a", "b");
        await follower.Observer.Changed.UntilAsync(() => follower.Observer.Coordinator is not null, "knows the coordinator");

        // Once both logs are equal, either member can win a later election.
        Assert.Equal($"coordinator {better}", follower.Observer.Events[0]);
        Assert.True(cluster.Member(better).Log.RaftTerm > raftTerm);
    }

    /// <summary>
    /// m3 votes for m1, and m1 votes for m2 before that vote arrives. So m2 leads, although m1 also won in a Raft term in which it voted
    /// for another.
    /// </summary>
    [Fact]
    public async Task A_member_that_won_after_voting_for_another_does_not_campaign_again()
    {
        await using var cluster = new RaftTestCluster(3) { LowerElectionTimeout = TimeSpan.FromMinutes(2) };
        using var hasVoted = new ManualResetEventSlim();
        var hasRequested = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var hasVotes = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        cluster.Network.Loses = (from, to, frame) =>
        {
            var (kind, _, content) = RaftFrame.Read(frame);
            if (kind == RaftFrame.Kind.Response)
            {
                var isVote = RaftFrame.ReadResponse(frame).Response is { RaftTerm: 1, Verdict: RaftVerdict.Yes };
                if (isVote && (from, to) == ("m1", "m2"))
                {
                    hasVoted.Set();
                }
                else if (isVote && (from, to) == ("m3", "m1"))
                {
                    hasVoted.Wait(Token);
                    hasVotes.TrySetResult();
                }

                return false;
            }

            var isVoteRequest = RaftRequest.Decode(content) is RaftRequest.Vote { IsPreVote: false };
            if (isVoteRequest && (from, to) == ("m1", "m3"))
            {
                hasRequested.TrySetResult();
            }

            return isVoteRequest && (from, to) is ("m1", "m2") or ("m2", "m3");
        };
        await cluster.StartAllAsync();
        var first = cluster.Member("m1");

        first.Log.Node.Campaign();
        await hasRequested.Task.WaitAsync(Token);
        cluster.Member("m2").Log.Node.Campaign();
        await first.Observer.Changed.UntilAsync(() => first.Observer.Coordinator == "m2", "follows m2");
        await hasVotes.Task.WaitAsync(Token);
        cluster.Network.Loses = null;
        await cluster.ProposeAsync("a");
        await first.Machine.UntilAsync("a");

        // DotNext checks a hundred times a second whether this member wants to campaign.
        await Task.Delay(TimeSpan.FromSeconds(1), TimeProvider.System, Token);
        Assert.Equal(["coordinator m2"], first.Observer.Events);
    }

    private static async Task<long> RaiseRaftTermAsync(ConsensusSettings settings)
    {
        await using var log = await OpenLog.OpenAsync(
            settings, new ListMachine(), TestEpochs.Create(), () => long.MaxValue, _ => { }, Token);
        for (var count = 0; count < 10; count++)
        {
            await ((IPersistentState)log.Storage).IncrementTermAsync(RaftMember.IdOf(settings.Self), Token);
        }

        await log.Storage.PersistHardStateAsync(Token);
        return log.Storage.RaftTerm;
    }
}
