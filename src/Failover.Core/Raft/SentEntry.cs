namespace Failover.Raft;

/// <summary>A log entry as it is sent to another member.</summary>
/// <param name="Term">The Raft term in which it was proposed.</param>
/// <param name="Content">Its stored content.</param>
internal readonly record struct SentEntry(long Term, ReadOnlyMemory<byte> Content);
