namespace Failover.Raft;

/// <summary>One Raft leadership of this member, with a token that is cancelled when it ends.</summary>
internal sealed record RaftLeadership(long RaftTerm, CancellationToken Ended);
