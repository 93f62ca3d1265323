using Failover.Sessions;
using Failover.Storage;

namespace Failover.Raft;

/// <summary>Requests the votes of the other voters.</summary>
internal sealed class VoteCollector(
    VoterSet voters, IReadOnlyCollection<MemberLink> links, ElectionTimer timer, RaftTermGuard terms, ElectionTrace trace)
{
    /// <summary>Returns as soon as there are enough votes, or no connected voter is left to respond.</summary>
    public async Task<VoteTally> CollectAsync(RaftRequest.Vote request, CancellationToken token)
    {
        var tally = new VoteTally(voters);
        var denied = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var counted = new List<(string, VoteResult)>();
        trace.OnRoundBegan(request);
        try
        {
            var responses = links.Select(async link =>
            {
                var response = await RequestAsync(link, request, denied.Task, token).ConfigureAwait(false);
                trace.OnVoteReceived(link.Member, request, response.VoteResult);
                return (link.Member, response);
            });
            await foreach (var completed in Task.WhenEach(responses).ConfigureAwait(false))
            {
                var (voter, response) = await completed.ConfigureAwait(false);
                counted.Add((voter, response.VoteResult));
                tally.Count(response);
                if (response.Verdict == RaftVerdict.No)
                {
                    denied.TrySetResult();
                }
                else if (tally.IsWon)
                {
                    break;
                }
            }

            trace.OnRoundEnded(request, counted);
            return tally;
        }
        finally
        {
            denied.TrySetResult();
        }
    }

    /// <returns>The response; a rejection in Raft term 0 if there is none.</returns>
    private async Task<RaftResponse> RequestAsync(MemberLink link, RaftRequest.Vote request, Task denied, CancellationToken token)
    {
        // At startup the channels are still being opened. After a denied vote a closed one is not waited for: its member is probably the
        // lost coordinator, and the wait would hold up the next campaign.
        if (!link.IsOpen)
        {
            await Task.WhenAny(link.WaitUntilOpenAsync(token), denied).ConfigureAwait(false);
        }

        try
        {
            if (link.IsOpen)
            {
                var response = await link.SendAsync(request, timer.VoteTimeout, token).ConfigureAwait(false);
                terms.Check(link.Member, response.RaftTerm);
                return response;
            }
        }
        catch (Exception error) when (error is IOException or TimeoutException or InvalidDataException or OperationCanceledException)
        {
            // No valid response counts as no vote.
        }

        return RaftResponse.ToVote(0, link.IsOpen ? VoteResult.NoResponse : VoteResult.Unreachable);
    }
}
