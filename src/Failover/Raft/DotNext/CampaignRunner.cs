using Failover.Sessions;

namespace Failover.Raft;

/// <summary>Runs this member's campaigns: waits for its turn, collects the votes, and settles a tie with another candidate.</summary>
internal sealed class CampaignRunner(RaftNode node, VoterSet voters, ElectionTimer timer, VoteCollector votes, TimeProvider time)
{
    /// <summary>
    /// The maximum time that a rival's request waits for this member's campaign. Bounded because shutdown waits for that request.
    /// </summary>
    private static readonly TimeSpan MaxRivalWait = TimeSpan.FromSeconds(1);

    private volatile Campaign? _campaign;

    /// <summary>Raised when a campaign has ended, because the next one may now be due sooner.</summary>
    public event Action? Ended;

    /// <summary>Why a victory cannot be used. The names appear in event 4069.</summary>
    private enum DiscardReason
    {
        /// <summary>A late message restarted DotNext's timer before this member had become a candidate.</summary>
        LateMessage,

        /// <summary>DotNext's short timer expired before it had counted the votes.</summary>
        CountTimedOut,

        /// <summary>This member has since voted for another, or learned of a later Raft term.</summary>
        Superseded,
    }

    public CampaignTurn Turn { get; } = new();

    /// <summary>Called for each vote that DotNext counts. Tests use it to make the count miss DotNext's timer.</summary>
    public Action<Ballot>? Counting { get; set; }

    /// <summary>Records that DotNext has made this member the leader. A victory is used only once.</summary>
    public void OnLeading() => node.Log.Victory = null;

    /// <summary>Returns a voter's vote when DotNext counts it. The votes are valid only for the Raft term and log that won them.</summary>
    public bool CountVote(Ballot ballot)
    {
        Counting?.Invoke(ballot);
        return node.Log.Victory == ballot;
    }

    /// <summary>Waits for this member's turn, then collects votes. False sends DotNext back to its timer.</summary>
    /// <remarks>
    /// These are votes, not pre-votes: DotNext gives a candidate no longer than its short timer, so it becomes one when it has won. That is
    /// safe, because it proceeds only if its Raft term is still the one before the ballot's, and votes for itself in the same step.
    /// </remarks>
    public async Task<bool> ElectAsync(Ballot ballot, CancellationToken token)
    {
        if (node.Log.Victory is { } won)
        {
            // DotNext has not made this member the leader. A vote is final within its Raft term, so the votes can be counted again.
            var reason = WhyNotCounted(won, ballot);
            if (reason != DiscardReason.Superseded && won.HasSameLogAs(ballot) && node.MayCampaign && !node.HasFailed)
            {
                return true;
            }

            node.Log.Victory = null;
            node.Trace.OnVictoryDiscarded(won.RaftTerm, reason.ToString());
            if (reason != DiscardReason.Superseded)
            {
                return await RunAsync(ballot, TimeSpan.Zero, needsPreVote: false, token).ConfigureAwait(false);
            }
        }

        while (await Turn.WaitAsync(token).ConfigureAwait(false) && IsCurrent(ballot))
        {
            // Pre-vote first: a real vote would pull followers away from a live leader.
            var isElected = await RunAsync(ballot, timer.Delay, needsPreVote: !timer.IsLeaderGone, token).ConfigureAwait(false);

            // DotNext forgets the leader after a failed campaign, so it is not notified if that leader has turned out to be alive.
            if (isElected || !timer.HasLiveLeader)
            {
                return isElected;
            }
        }

        return false;
    }

    /// <summary>Whether this member may vote for a candidate. If its own campaign has priority, it yields once that has failed.</summary>
    public async ValueTask<bool> YieldsToAsync(string candidate, RaftRequest.Vote vote)
    {
        if (_campaign is not { } own || !own.Ballot.HasPriorityOver(vote, candidate, voters.Self))
        {
            return true;
        }

        var outcome = own.Outcome;
        await ((Task)outcome).WaitAsync(MaxRivalWait, time).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return outcome.IsCompleted && !await outcome.ConfigureAwait(false);
    }

    private DiscardReason WhyNotCounted(Ballot won, Ballot next)
    {
        if (won.RaftTerm == next.RaftTerm)
        {
            return DiscardReason.LateMessage;
        }

        // The majority included this member's own vote, which it casts only when DotNext makes it a candidate.
        var isStillCandidate = won.RaftTerm == next.RaftTerm - 1 && node.Log.HasVotedFor(RaftMember.IdOf(voters.Self));
        return isStillCandidate ? DiscardReason.CountTimedOut : DiscardReason.Superseded;
    }

    private bool IsCurrent(Ballot ballot) => ballot.RaftTerm == node.Log.RaftTerm + 1 && ballot.LastIndex == node.Log.LastEntryIndex;

    private async Task<bool> RunAsync(Ballot ballot, TimeSpan waited, bool needsPreVote, CancellationToken token)
    {
        var version = timer.Version;
        var outcome = new TaskCompletionSource<bool>(TaskCreationOptions.RunContinuationsAsynchronously);
        try
        {
            if (!node.MayCampaign)
            {
                return false;
            }

            node.TraceState();
            node.Trace.OnCampaign(ballot.RaftTerm, waited);
            if (needsPreVote && !await HasVotesAsync(ballot, isPreVote: true, token).ConfigureAwait(false))
            {
                return false;
            }

            _campaign = new Campaign(ballot, outcome.Task);
            if (!await HasVotesAsync(ballot, isPreVote: false, token).ConfigureAwait(false))
            {
                return false;
            }

            node.Log.Victory = ballot;
            outcome.SetResult(true);
            return true;
        }
        catch (Exception error) when (error is not OperationCanceledException)
        {
            // This member has failed, which is already reported. An exception would permanently stop DotNext's node.
            return false;
        }
        finally
        {
            outcome.TrySetResult(false);
            timer.OnCampaignEnded(version);
            Turn.End();
            Ended?.Invoke();
        }
    }

    private async Task<bool> HasVotesAsync(Ballot ballot, bool isPreVote, CancellationToken token)
    {
        await node.PrepareAsync(token).ConfigureAwait(false);
        var tally = await votes.CollectAsync(ballot.ToRequest(isPreVote), token).ConfigureAwait(false);
        if (!tally.IsWon)
        {
            // Otherwise a member with a better log and a lower Raft term would never be elected.
            await node.TryAdoptTermAsync(tally.LatestTerm).ConfigureAwait(false);
        }

        return tally.IsWon;
    }

    private sealed record Campaign(Ballot Ballot, Task<bool> Outcome);
}
