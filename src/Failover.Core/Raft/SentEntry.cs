namespace Failover.Raft;

/// <summary>A log entry as it is sent to another member, with the Raft term in which it was proposed.</summary>
internal readonly record struct SentEntry(long Term, ReadOnlyMemory<byte> Content);
