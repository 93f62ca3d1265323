namespace Failover.Diagnostics;

/// <summary>
/// The steps at which tests crash or stall a member; see <see cref="Failpoints"/>. Test files refer to the numeric values.
/// </summary>
internal enum Failpoint
{
    /// <summary>Persisting: a new Raft term or vote is in memory, but not on disk.</summary>
    PromiseNotWritten = 0,

    /// <summary>Persisting: the new Raft term or vote is on disk, but no message that depends on it has been sent.</summary>
    PromiseWritten = 1,

    /// <summary>Persisting: a small file is written under its temporary name, but has not replaced the old one.</summary>
    FileNotRenamed = 2,

    /// <summary>Persisting: a coordinator's entries are fully received, but the log is unchanged.</summary>
    EntriesReceived = 3,

    /// <summary>Persisting: those entries are in the log's memory, but not on disk.</summary>
    EntriesAppended = 4,

    /// <summary>Persisting: the entries are on disk, but the progress record does not cover them.</summary>
    EntriesFlushed = 5,

    /// <summary>Persisting: the progress record covers the entries, but they are not acknowledged.</summary>
    ProgressWritten = 6,

    /// <summary>Acknowledging: a coordinator's entries are durable, but the response has not been sent.</summary>
    Acknowledging = 7,

    /// <summary>Acknowledging: a majority has stored the entries, but they are not committed locally.</summary>
    Committing = 8,

    /// <summary>Acknowledging: the entries are committed locally, but the commit has not been announced.</summary>
    Committed = 9,

    /// <summary>Applying: a committed entry is read and verified, but not applied.</summary>
    Applying = 10,

    /// <summary>Applying: the entry is applied, but its proposer has not been notified.</summary>
    Applied = 11,

    /// <summary>Snapshotting: the state is copied, but not on disk.</summary>
    SnapshotTaken = 12,

    /// <summary>Snapshotting: the snapshot is on disk, but the log does not use it yet.</summary>
    SnapshotSaved = 13,

    /// <summary>Snapshotting: a coordinator's snapshot is fully received, but not on disk.</summary>
    SnapshotReceived = 14,

    /// <summary>Snapshotting: that snapshot is on disk, but not restored.</summary>
    SnapshotStored = 15,

    /// <summary>Handover: a release was requested, but the leader has not been notified.</summary>
    ReleaseAsked = 16,

    /// <summary>Handover: the leader services have ended, but the leadership is still held.</summary>
    ServicesEnded = 17,

    /// <summary>Handover: the leadership has ended, but the coordinator has not been notified.</summary>
    Releasing = 18,

    /// <summary>Handover or any other decision: the coordinator has decided, but has not proposed the entry.</summary>
    Proposing = 19,

    /// <summary>
    /// Handover or any other decision: the entry is committed and applied, but the coordinator has not processed the result.
    /// </summary>
    Proposed = 20,

    /// <summary>Handover: a promoted member is about to start leading.</summary>
    LeadershipBeginning = 21,

    /// <summary>Membership change: the coordinator has chosen the next voter set, but has not proposed it.</summary>
    VotersProposing = 22,

    /// <summary>Membership change: the entry that ends the current voter set is applied, but its log is still open.</summary>
    ListEnded = 23,

    /// <summary>Membership change: that log is closed, but the next one is not on disk.</summary>
    ListClosed = 24,

    /// <summary>Membership change: the next log is on disk, but the member still belongs to the previous voter set.</summary>
    NextLogWritten = 25,

    /// <summary>Membership change: the member belongs to the next voter set, but the previous set's files are not deleted.</summary>
    NextListWritten = 26,

    /// <summary>Membership change: the member belongs only to the next voter set, but has not opened its log.</summary>
    NextLogOpening = 27,

    /// <summary>Membership change: a lagging member has received a later voter set and its state, but has not stored them.</summary>
    LaterListReceived = 28,

    /// <summary>Membership change: the next voter set has a coordinator, which has not yet proposed completing the change.</summary>
    VotersSettling = 29,
}
