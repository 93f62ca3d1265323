namespace Failover.Following;

/// <summary>A committed log entry, encoded as it was proposed.</summary>
internal sealed record CommittedEntry(long Index, long RaftTerm, ReadOnlyMemory<byte> Entry);
