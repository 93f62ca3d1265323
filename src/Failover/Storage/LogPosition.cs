namespace Failover.Storage;

/// <summary>The position of an entry in the log.</summary>
/// <param name="Index">Its index, starting at 1.</param>
/// <param name="RaftTerm">The Raft term in which it was appended.</param>
internal readonly record struct LogPosition(long Index, long RaftTerm);
