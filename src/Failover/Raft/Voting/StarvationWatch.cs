using Failover.Diagnostics;

namespace Failover.Raft;

/// <summary>
/// Probes the thread pool while the coordinator depends on it. An idle coordinator does not, so it wakes no pool thread. Not thread-safe.
/// </summary>
internal sealed class StarvationWatch(Func<bool> needsThreadPool, TimeProvider time)
{
    private ThreadPoolProbe? _probe;

    /// <summary>Returns when the waiting probe was queued, or null if the thread pool is not needed.</summary>
    public TimeSpan? WaitingSince()
    {
        if (!needsThreadPool())
        {
            return null;
        }

        if (_probe is null or { HasRun: true })
        {
            _probe = new ThreadPoolProbe(time);
        }

        return _probe.QueuedAt;
    }
}
