namespace Failover.Raft;

/// <summary>One Raft leadership of this member.</summary>
/// <param name="RaftTerm">The Raft term of this leadership.</param>
/// <param name="Ended">Cancelled when it ends.</param>
internal sealed record RaftLeadership(long RaftTerm, CancellationToken Ended);
