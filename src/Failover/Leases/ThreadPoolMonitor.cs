using Failover.Diagnostics;
using Microsoft.Extensions.Logging;

namespace Failover.Leases;

/// <summary>
/// Decides whether the thread pool has been starved for so long that this member must give up its lease. Renewals do not need the pool, so
/// an application that can no longer work would otherwise stay the leader. For the driver's thread only.
/// </summary>
internal sealed class ThreadPoolMonitor(TimeSpan lease, TimeSpan maxDelay, TimeProvider time, FailoverMetrics metrics, ILogger logger)
{
    /// <summary>Each probe wakes a pool thread, which is a noticeable part of an idle member's CPU time.</summary>
    private const int ProbesPerMaxDelay = 10;

    private ThreadPoolProbe? _probe;
    private bool _isReported;

    /// <summary>How long the latest probe has waited.</summary>
    public TimeSpan Delay => _probe?.Delay ?? TimeSpan.Zero;

    /// <summary>Returns whether a probe still waits after the maximum delay. Also reports a long wait, and queues the next probe.</summary>
    public bool IsStarvedTooLong()
    {
        if (Delay > lease && !_isReported)
        {
            _isReported = true;
            metrics.ThreadPoolStarved();
            logger.ThreadPoolStarved(Delay.TotalMilliseconds, ThreadPool.PendingWorkItemCount, maxDelay.TotalMilliseconds);
        }

        if (_probe is { HasRun: false })
        {
            return Delay > maxDelay;
        }

        if (_probe is null || time.GetElapsedTime(0) - _probe.QueuedAt >= ProbeInterval())
        {
            _probe = new ThreadPoolProbe(time);
            _isReported = false;
        }

        return false;
    }

    /// <summary>A long maximum delay must not hide a starvation that outlasts the lease.</summary>
    private TimeSpan ProbeInterval() => new(Math.Min(maxDelay.Ticks / ProbesPerMaxDelay, lease.Ticks));
}
