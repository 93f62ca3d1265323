namespace Failover.Raft;

/// <summary>How long a write may be pending before the coordinator resigns (docs/design/raft.md).</summary>
internal static class DiskTimeout
{
    /// <summary>From this configured timeout on, the cluster is meant to tolerate delays of seconds.</summary>
    private static readonly TimeSpan LongTimeout = TimeSpan.FromSeconds(1);

    /// <summary>Enough for a probe to complete on a disk whose flushes take several seconds.</summary>
    private static readonly TimeSpan ProbeTime = TimeSpan.FromSeconds(10);

    /// <summary>
    /// Extends a long timeout until a slow disk can be distinguished from one that hangs. If all disks are slow, leases continue under
    /// this coordinator, but would expire during the election of a successor.
    /// </summary>
    /// <param name="configured">The timeout for any stall of the coordinator, according to the settings.</param>
    /// <param name="adapted">That timeout after the election backoff and the usual flush time have raised it.</param>
    /// <param name="slowFlush">See <see cref="Storage.DiskWatch.SlowFlush"/>.</param>
    public static TimeSpan Of(TimeSpan configured, TimeSpan adapted, TimeSpan slowFlush) =>
        configured < LongTimeout ? adapted : new[] { adapted, ProbeTime, 8 * slowFlush }.Max();
}
