namespace Failover.Raft;

/// <summary>The Raft term and log position with which a member campaigns.</summary>
/// <param name="RaftTerm">The Raft term in which it wants to lead.</param>
/// <param name="LastIndex">The index of its last log entry.</param>
/// <param name="LastTerm">The Raft term of that entry.</param>
internal sealed record Ballot(long RaftTerm, long LastIndex, long LastTerm);
