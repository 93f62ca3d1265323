using Failover.Diagnostics;
using Failover.Sessions;
using Microsoft.Extensions.Logging;

namespace Failover.Leases;

/// <summary>
/// Measures the thread pool's delay for the whole member, with at most one probe in the queue. Renewals do not need the pool, so a member
/// that can no longer work would otherwise look healthy. Thread-safe, except for <see cref="Check"/>.
/// </summary>
internal sealed class ThreadPoolMonitor(TimeSpan lease, TimeSpan maxDelay, TimeProvider time, FailoverMetrics metrics, ILogger logger)
{
    /// <summary>Each probe wakes a pool thread, which is a noticeable part of an idle member's CPU time.</summary>
    private const int ProbesPerMaxDelay = 10;

    private readonly Lock _lock = new();
    private volatile ThreadPoolProbe? _latest;

    /// <summary>The probe before the latest. It has run.</summary>
    private ThreadPoolProbe? _previous;

    /// <summary>The last probe whose long wait was logged.</summary>
    private ThreadPoolProbe? _logged;

    /// <summary>How long the latest probe has waited.</summary>
    public TimeSpan Delay => _latest?.Delay ?? TimeSpan.Zero;

    /// <summary>Whether a probe still waits after the maximum delay, so that this member must give up its lease.</summary>
    public bool IsStarvedTooLong => _latest is { HasRun: false } probe && probe.Delay > maxDelay;

    /// <summary>However long the maximum delay is, a starvation must be noticed once it has lasted a lease.</summary>
    private TimeSpan ProbeInterval => new(Math.Min(maxDelay.Ticks / ProbesPerMaxDelay, lease.Ticks / 2));

    /// <summary>Returns the waiting probe, and queues one if none is waiting.</summary>
    public ThreadPoolProbe Probe()
    {
        using var scope = _lock.EnterScope();
        if (_latest is { HasRun: false } waiting)
        {
            return waiting;
        }

        _previous = _latest;
        return _latest = new ThreadPoolProbe(time);
    }

    /// <summary>Logs a wait that has outlasted the lease, and queues the next probe if it is due. For the driver's thread only.</summary>
    public void Check()
    {
        var probe = _latest;
        if (probe is not null && probe != _logged && probe.Delay > lease)
        {
            _logged = probe;
            metrics.ThreadPoolStarved();
            logger.ThreadPoolStarved(probe.Delay.TotalMilliseconds, ThreadPool.PendingWorkItemCount, maxDelay.TotalMilliseconds);
        }

        if (probe is null || probe.Age >= ProbeInterval)
        {
            Probe();
        }
    }

    /// <summary>Returns the state of the probes, or null before the first.</summary>
    public ThreadPoolReport? CreateReport()
    {
        using var scope = _lock.EnterScope();
        if (_latest is not { } latest)
        {
            return null;
        }

        // A pool with a long queue runs every probe eventually, and must not look responsive whenever the next one is new.
        var completed = latest.HasRun ? latest : _previous ?? latest;
        return new ThreadPoolReport(Math.Max(Milliseconds(completed.Delay), Milliseconds(latest.Delay)), Milliseconds(completed.Age));
    }

    private static int Milliseconds(TimeSpan duration) => (int)Math.Clamp(duration.TotalMilliseconds, 0, int.MaxValue);
}
