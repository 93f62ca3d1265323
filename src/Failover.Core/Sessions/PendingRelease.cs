namespace Failover.Sessions;

/// <summary>A release that is not in the log yet. If this member's shutdown caused it, a goodbye message can replace it.</summary>
internal sealed record PendingRelease(SessionMessage.Released Message, bool IsForShutdown)
{
    public long Term => Message.Term;
}
