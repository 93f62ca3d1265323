namespace Failover.IntegrationTests.HostFaults;

/// <summary>The ways in which a leadership ends.</summary>
public enum Disruption
{
    Crash,
    Handover,
    LeaseExpiry,
}
