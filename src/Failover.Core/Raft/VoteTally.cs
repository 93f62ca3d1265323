using Failover.Sessions;

namespace Failover.Raft;

/// <summary>Counts the votes or pre-votes of one round, beginning with the candidate's own. Each voter must be counted once.</summary>
internal sealed class VoteTally(VoterSet voters)
{
    private int _votes = 1;

    public bool IsWon => _votes >= voters.Quorum;

    /// <summary>The latest Raft term in a response, which a candidate adopts if it has lost.</summary>
    public long LatestTerm { get; private set; }

    public void Count(RaftResponse response)
    {
        LatestTerm = Math.Max(LatestTerm, response.RaftTerm);
        _votes += response.Verdict == RaftVerdict.No ? 0 : 1;
    }
}
