namespace Failover.Sessions;

/// <summary>An active leadership of this member, with its release once one was requested.</summary>
internal sealed record ActingLeadership(long Term, PendingRelease? Release);
