namespace Failover.Storage;

/// <summary>A member's persisted Raft state.</summary>
/// <param name="RaftTerm">The highest Raft term that it knows.</param>
/// <param name="Vote">The hexadecimal id of the member that it voted for in that term, or null.</param>
internal sealed record HardState(long RaftTerm, string? Vote);
