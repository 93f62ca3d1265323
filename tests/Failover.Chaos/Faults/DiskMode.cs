namespace Failover.Chaos.Faults;

/// <summary>The values match those in <c>disk-shim.c</c>.</summary>
internal enum DiskMode
{
    Healthy = 0,
    Failing = 1,
    FailingFlush = 2,
    Slow = 3,
    FailingCheckpoint = 4,
    Hung = 5,
}
