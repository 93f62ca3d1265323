namespace Failover.Following;

/// <summary>A committed log entry, as it was proposed.</summary>
/// <param name="Index">The entry's index in the log.</param>
/// <param name="RaftTerm">The Raft term in which it was appended.</param>
/// <param name="Entry">The encoded entry.</param>
internal sealed record CommittedEntry(long Index, long RaftTerm, ReadOnlyMemory<byte> Entry);
