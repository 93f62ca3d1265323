namespace Failover.IntegrationTests.StuckServices;

/// <summary>Why a leader service is asked to stop.</summary>
public enum StopReason
{
    Unhealthy,
    FailedSibling,
    Resignation,
    Handover,
    Balancing,
    LeftKey,
    Shutdown,
    LostLease,
}
