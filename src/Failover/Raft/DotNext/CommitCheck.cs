using Failover.Storage;

namespace Failover.Raft;

/// <summary>
/// Fails a member whose committed entries or snapshot differ from the leader's log. Raft never compares or replaces them, so the member
/// would otherwise serve a wrong state, or reject the leader's entries forever.
/// </summary>
/// <remarks>
/// Comparing the last committed entry is enough, because two logs that agree on an entry agree on all earlier ones, and a leader goes back
/// until the logs agree.
/// </remarks>
internal static class CommitCheck
{
    /// <exception cref="InvalidDataException">The request proves a conflict, which has been reported as fatal.</exception>
    public static async ValueTask EnsureAsync(DurableLog log, string sender, RaftRequest request, FatalError failure)
    {
        // A leader of an earlier Raft term may lack committed entries.
        var committed = log.LastCommittedEntryIndex;
        if (committed == 0 || request.RaftTerm < log.RaftTerm || FindLatest(request, committed) is not { } theirs)
        {
            return;
        }

        LogPosition own;
        using (var reader = await log.ReadAsync(committed, committed).ConfigureAwait(false))
        {
            // If a snapshot has replaced that entry, this is the snapshot's position.
            own = reader.Select(entry => new LogPosition(entry.Index, entry.Term)).LastOrDefault();
        }

        // Checked again, because a later leader may have committed the entry that was read.
        if (Conflicts(own, theirs) && request.RaftTerm >= log.RaftTerm)
        {
            var error = new InvalidDataException(
                $"This member has committed entry {own.Index} in Raft term {own.RaftTerm}, but coordinator {sender} has entry " +
                $"{theirs.Index} from Raft term {theirs.RaftTerm}, so their states differ. Replace this member's data directory: see " +
                "docs/operations/disaster-recovery.md#replace-a-lost-data-directory.");
            failure.Report(error);
            throw error;
        }
    }

    /// <summary>Raft terms never decrease along a log.</summary>
    private static bool Conflicts(LogPosition own, LogPosition theirs) =>
        theirs.Index == own.Index ? theirs.RaftTerm != own.RaftTerm : theirs.Index < own.Index && theirs.RaftTerm > own.RaftTerm;

    /// <summary>Returns the last position of the leader's log up to the index that the request shows, or null.</summary>
    private static LogPosition? FindLatest(RaftRequest request, long index) => request switch
    {
        RaftRequest.Append append when append.PrecedingIndex <= index => FindLatestEntry(append, index),
        RaftRequest.Install install when SnapshotFormat.TryDecode(install.Snapshot, out var position, out _) && position.Index <= index =>
            position,
        _ => null,
    };

    private static LogPosition FindLatestEntry(RaftRequest.Append append, long index)
    {
        var count = (int)Math.Min(index - append.PrecedingIndex, append.Entries.Count);
        var raftTerm = count > 0 ? append.Entries[count - 1].Term : append.PrecedingTerm;
        return new LogPosition(append.PrecedingIndex + count, raftTerm);
    }
}
