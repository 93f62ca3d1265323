namespace Failover.Raft;

/// <summary>Responds to other candidates' requests for votes and pre-votes, with the reason for each denial.</summary>
internal sealed class VoteResponder(RaftNode node, ElectionTimer timer, TimeProvider time)
{
    public async Task<RaftResponse> RespondAsync(RaftMember candidate, RaftRequest.Vote vote)
    {
        var result = await DecideAsync(candidate, vote).ConfigureAwait(false);
        return RaftResponse.ToVote(node.Log.RaftTerm, result);
    }

    private async Task<VoteResult> DecideAsync(RaftMember candidate, RaftRequest.Vote vote)
    {
        var ballot = new Ballot(vote.RaftTerm, vote.LastIndex, vote.LastTerm);
        while (await node.Campaigns.YieldsToAsync(candidate.Name, vote).ConfigureAwait(false))
        {
            if (node.HasLiveLeader)
            {
                return VoteResult.CoordinatorAlive;
            }

            if (vote.IsPreVote)
            {
                var isAccepted = await node.RequestPreVoteAsync(candidate.Id, ballot).ConfigureAwait(false);
                return isAccepted ? VoteResult.Granted : WhyDenied(candidate, vote);
            }

            if (await node.RequestVoteAsync(candidate.Id, ballot).ConfigureAwait(false))
            {
                timer.OnVoted();
                node.Campaigns.Turn.End();
                return VoteResult.Granted;
            }

            if (node.Log.RaftTerm >= vote.RaftTerm)
            {
                return WhyDenied(candidate, vote);
            }

            // DotNext denies votes shortly after a leader's message.
            await Task.Delay(node.ElectionTimeout, time, node.Stopping).ConfigureAwait(false);
        }

        return VoteResult.OwnCampaign;
    }

    /// <summary>DotNext gives no reason, so this repeats its checks.</summary>
    private VoteResult WhyDenied(RaftMember candidate, RaftRequest.Vote vote)
    {
        if (node.Log.RaftTerm > vote.RaftTerm)
        {
            return VoteResult.StaleTerm;
        }

        if (!vote.IsPreVote && !node.Log.MayVoteFor(candidate.Id))
        {
            return VoteResult.AlreadyVoted;
        }

        var isBehind = vote.LastTerm < node.Log.LastEntryTerm || vote.LastIndex < node.Log.LastEntryIndex;
        return isBehind ? VoteResult.LogBehind : VoteResult.CoordinatorAlive;
    }
}
