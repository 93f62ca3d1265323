namespace Failover.Storage;

/// <summary>The position of an entry in the log. Indexes start at 1.</summary>
internal readonly record struct LogPosition(long Index, long RaftTerm);
