namespace Failover.Raft;

/// <summary>The Raft term in which a candidate wants to lead, and the index and Raft term of its last log entry.</summary>
internal sealed record Ballot(long RaftTerm, long LastIndex, long LastTerm)
{
    public RaftRequest.Vote ToRequest(bool isPreVote) => new(RaftTerm, LastIndex, LastTerm, isPreVote);

    public bool HasSameLogAs(Ballot other) => LastIndex == other.LastIndex && LastTerm == other.LastTerm;

    /// <summary>Of two members that campaign for the same Raft term, the better log or else the greater name has priority.</summary>
    public bool HasPriorityOver(RaftRequest.Vote vote, string rival, string self) =>
        !vote.IsPreVote
        && vote.RaftTerm == RaftTerm
        && (vote.LastTerm, vote.LastIndex, rival).CompareTo((LastTerm, LastIndex, self)) <= 0;
}
