namespace Failover.Sessions;

/// <summary>An active leadership of this member, with the message to send after its release once one was requested.</summary>
internal sealed record ActingLeadership(long Term, SessionMessage.Released? Release);
