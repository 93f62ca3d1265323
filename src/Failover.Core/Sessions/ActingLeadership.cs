namespace Failover.Sessions;

/// <summary>An active leadership of this member.</summary>
/// <param name="Term">Its term.</param>
/// <param name="Release">The message to send to the coordinator after the release, or null if no release was requested.</param>
internal sealed record ActingLeadership(long Term, SessionMessage.Released? Release);
