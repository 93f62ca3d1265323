namespace Failover.Raft;

/// <summary>A leader's position while it sends one follower the entries after <c>PrecedingIndex</c>, up to <c>TargetIndex</c>.</summary>
internal readonly record struct AppendCursor(long RaftTerm, long PrecedingIndex, long TargetIndex)
{
    public bool IsComplete => PrecedingIndex == TargetIndex;

    /// <summary>Sends at least the last entry: an empty request would pass as a heartbeat, which proves nothing about the log.</summary>
    public static AppendCursor Start(long raftTerm, long precedingIndex, long targetIndex) =>
        new(raftTerm, Math.Min(precedingIndex, targetIndex - 1), targetIndex);

    /// <summary>The match index after a snapshot. The verdict does not tell, because a follower that has it already returns Yes.</summary>
    public static long MatchIndexOfSnapshot(long raftTerm, long index, long snapshotTerm) => snapshotTerm == raftTerm ? index : 0;

    /// <summary>Steps back after a rejection. Returns null if another request would be rejected in the same way.</summary>
    public AppendCursor? Backtrack(RaftResponse rejection)
    {
        var preceding = Math.Min(PrecedingIndex - 1, rejection.LastIndex);
        return rejection.RaftTerm > RaftTerm || preceding < 0 ? null : this with { PrecedingIndex = preceding };
    }

    /// <summary>Moves past the accepted entries. They count for a commit only if the last one is from this Raft term.</summary>
    public (AppendCursor Next, long MatchIndex) Advance(int count, RaftResponse response)
    {
        var index = PrecedingIndex + count;
        return (this with { PrecedingIndex = index }, response.Verdict == RaftVerdict.Stored ? index : 0);
    }
}
