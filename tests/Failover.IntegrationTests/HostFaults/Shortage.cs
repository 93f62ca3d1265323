namespace Failover.IntegrationTests.HostFaults;

/// <summary>What a member's process cannot obtain.</summary>
public enum Shortage
{
    Threads,
    Handles,
}
