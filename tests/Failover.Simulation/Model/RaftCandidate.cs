using Failover.Raft;

namespace Failover.Simulation.Model;

/// <summary>Runs one process's campaigns as the product's <c>CampaignRunner</c> and <c>VoteCollector</c> do.</summary>
internal sealed class RaftCandidate(RaftGroup group, RaftNode node)
{
    private readonly List<Action<bool>> _rivals = [];
    private bool _isCampaigning;

    /// <summary>The last ballot for which votes were requested, and whether it has won; null while that is open.</summary>
    private (Ballot Ballot, bool? HasWon)? _last;

    public ElectionSchedule Schedule { get; } = new(Timing.Default, node.Now, () => group.Random.Below(1_000_000) / 1e6);

    private Ballot NextBallot => new(node.Term + 1, node.Log.LastIndex, node.Log.LastTerm);

    public void Campaign()
    {
        if (!_isCampaigning)
        {
            Run(needsPreVote: group.UsesPreVote && !Schedule.IsLeaderGone);
        }
    }

    /// <summary>Calls back with whether this member may vote for a rival: at once, or when its own campaign has ended.</summary>
    public void WhenYielding(string rival, RaftRequest.Vote vote, Action<bool> decided)
    {
        if (_last is not var (own, hasWon) || !own.HasPriorityOver(vote, rival, node.Name))
        {
            decided(true);
        }
        else if (hasWon is null)
        {
            group.Coverage.Mark("rival candidate waited");
            _rivals.Add(decided);
        }
        else
        {
            decided(!hasWon.Value);
        }
    }

    private void Run(bool needsPreVote)
    {
        _isCampaigning = true;
        var (ballot, version) = (NextBallot, Schedule.Version);
        if (!needsPreVote)
        {
            RequestVotes(ballot, version);
            return;
        }

        Collect(ballot.ToRequest(isPreVote: true), tally =>
        {
            if (tally.IsWon)
            {
                RequestVotes(ballot, version);
            }
            else
            {
                End(ballot, version, tally);
            }
        });
    }

    private void RequestVotes(Ballot ballot, long version)
    {
        _last = (ballot, null);
        Collect(ballot.ToRequest(isPreVote: false), tally => End(ballot, version, tally));
    }

    private void Collect(RaftRequest.Vote request, Action<VoteTally> done)
    {
        var tally = new VoteTally(node.Voters);
        var pending = node.Voters.Others.ToList();
        var isOpen = !tally.IsWon;
        if (!isOpen)
        {
            done(tally);
            return;
        }

        var (timeout, isDenied) = (node.Timeouts.Vote(Schedule.IsLeaderGone), false);
        foreach (var member in node.Voters.Others)
        {
            node.Send(member, timeout, (voter, respond) => voter.OnVote(node.Name, request, respond), received =>
            {
                if (!isOpen)
                {
                    return;
                }

                var response = received ?? new RaftResponse(0, RaftVerdict.No);
                pending.Remove(member);
                tally.Count(response);
                isDenied |= response.Verdict == RaftVerdict.No;

                // After a denied vote, voters whose channels are closed are not waited for.
                if (tally.IsWon || pending.All(other => isDenied && group.Find(other)?.Process is null))
                {
                    isOpen = false;
                    done(tally);
                }
            });
        }
    }

    private void End(Ballot ballot, long version, VoteTally tally)
    {
        _isCampaigning = false;
        _last = _last is (var own, null) ? (own, tally.IsWon) : _last;
        Schedule.OnCampaignEnded(version, node.Now);
        node.WakeAfter(TimeSpan.Zero);
        Action<bool>[] rivals = [.. _rivals];
        _rivals.Clear();
        if (!tally.IsWon)
        {
            OnLost(ballot, tally, hasRivals: rivals.Length > 0);
        }
        else if (ballot == NextBallot)
        {
            node.Lead();
        }
        else if (ballot.RaftTerm == NextBallot.RaftTerm)
        {
            // Late entries have changed the log, for which the votes are not valid.
            Run(needsPreVote: false);
        }

        foreach (var decided in rivals.TakeWhile(_ => node.Process is not null))
        {
            decided(!tally.IsWon);
        }
    }

    private void OnLost(Ballot ballot, VoteTally tally, bool hasRivals)
    {
        if (tally.LatestTerm > node.Term)
        {
            group.Coverage.Mark("Raft term adopted after a lost election");
            node.Adopt(tally.LatestTerm);
        }
        else if (!group.UsesPreVote && !hasRivals && ballot == NextBallot)
        {
            node.MissElections(1);
        }

        if (node.Process is not null && !node.HasLiveLeader)
        {
            node.Follow(null);
        }
    }
}
