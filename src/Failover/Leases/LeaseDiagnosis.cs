using Failover.Sessions;
using Failover.Storage;
using Microsoft.Extensions.Logging;

namespace Failover.Leases;

/// <summary>
/// Logs a cause within this process if one explains an expired lease, which otherwise looks like a network fault. It compares cumulative
/// delays with their values when the last confirmed renewal was sent. For the driver's thread only.
/// </summary>
internal sealed class LeaseDiagnosis(Timing timing, TimeProvider time, LeaseWatchdog watchdog, ThreadPoolMonitor threadPool, ILogger logger)
{
    private readonly Queue<(long At, LocalDelays Delays)> _samples = [];
    private SessionLease? _lease;
    private volatile ThreadPoolProbe? _probe;

    /// <summary>The disk of this member's log, or null if it has none.</summary>
    public DiskWatch? Disk { get; set; }

    /// <summary>Call for each renewal that is sent.</summary>
    public void OnRenewalSent()
    {
        if (_lease is not null)
        {
            _samples.Enqueue((time.GetTimestamp(), Measure()));
        }
    }

    /// <summary>Call when a lease has begun or has been extended.</summary>
    public void OnConfirmed(SessionLease lease)
    {
        if (_lease != lease)
        {
            _lease = lease;
            _samples.Clear();
            OnRenewalSent();
            ProbeWhenLate(lease);
        }
        else if (_probe is { HasRun: true } && time.GetTimestamp() < lease.LateAt(timing))
        {
            ProbeWhenLate(lease);
        }

        var sentAt = lease.ExpiresAt - time.ToTimestampTicks(timing.Lease - timing.SafetyMargin);
        while (_samples.Count > 1 && _samples.Peek().At < sentAt)
        {
            _samples.Dequeue();
        }
    }

    /// <summary>Call when the lease has ended, for any reason.</summary>
    public void OnEnded()
    {
        if (_lease is { } lease && time.GetTimestamp() >= lease.ExpiresAt)
        {
            TimeSpan[] waits = [_probe?.Delay ?? TimeSpan.Zero, threadPool.Delay];
            var delays = Measure().Since(_samples.Peek().Delays) with { ThreadPool = waits.Max() };

            // DotNext flushes once more after each commit, unobserved, so the period before the lease counts as well.
            delays.Report(logger, threshold: timing.Lease / 4, wasLogWritten: Disk?.WasBusyWithin(2 * timing.Lease) == true);
        }

        _lease = null;
    }

    /// <summary>Probes the thread pool as soon as a renewal is late, because the next periodic probe may miss the cause.</summary>
    private void ProbeWhenLate(SessionLease lease)
    {
        _probe = null;
        watchdog.Watch(() => lease.IsEndNotified ? null : lease.LateAt(timing), () => _probe = threadPool.Probe());
    }

    private LocalDelays Measure() =>
        new(GC.GetTotalPauseDuration(), CpuQuota.OfProcess?.ReadThrottledTime() ?? TimeSpan.Zero, watchdog.TotalDelay, TimeSpan.Zero);
}
