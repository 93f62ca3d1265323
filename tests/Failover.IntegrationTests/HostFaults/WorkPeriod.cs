namespace Failover.IntegrationTests.HostFaults;

/// <summary>The time in which a service worked, in timestamps of the monotonic clock that all processes share.</summary>
internal sealed record WorkPeriod(long Term, long StartedAt, long LastAt, bool HasEnded);
