namespace Failover.Raft;

/// <summary>The response to a Raft request. The verdict's numeric values are part of the wire format.</summary>
/// <remarks>
/// Only a candidate can receive a Raft term that is lower than its request's. <c>LastIndex</c> is the responder's last entry, if its log
/// did not match. For a denied vote it holds the reason.
/// </remarks>
internal readonly record struct RaftResponse(long RaftTerm, RaftVerdict Verdict, long LastIndex = 0)
{
    /// <summary>The meaning of this response to a vote request.</summary>
    public VoteResult VoteResult
    {
        get
        {
            if (Verdict != RaftVerdict.No)
            {
                return VoteResult.Granted;
            }

            var hasKnownReason = LastIndex is > 0 and <= (long)VoteResult.NoResponse;
            return hasKnownReason ? (VoteResult)LastIndex : VoteResult.Denied;
        }
    }

    public static RaftResponse ToVote(long raftTerm, VoteResult result) =>
        result == VoteResult.Granted ? new(raftTerm, RaftVerdict.Yes) : new(raftTerm, RaftVerdict.No, (long)result);
}

/// <summary>The result of a Raft request.</summary>
internal enum RaftVerdict : byte
{
    /// <summary>The vote is denied, or the preceding entry is missing.</summary>
    No = 0,

    /// <summary>The vote is granted, the heartbeat is accepted, or the data is stored.</summary>
    Yes = 1,

    /// <summary>The entries are stored, and the last one is from the leader's Raft term.</summary>
    Stored = 2,
}
