namespace Failover.Storage;

/// <summary>How much of this member's log is durable, and may therefore have been acknowledged.</summary>
/// <param name="LastIndex">The last entry that was flushed.</param>
/// <param name="CommitIndex">An index up to which the log is known to be committed; it may lag.</param>
/// <param name="InstalledSnapshot">The index of the last snapshot received from a coordinator. Earlier entries may be absent.</param>
internal readonly record struct LogProgress(long LastIndex, long CommitIndex, long InstalledSnapshot);
