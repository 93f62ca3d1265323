using Failover.Configuration;
using Failover.Diagnostics;
using Failover.Driver;
using Failover.Leases;
using Failover.Operations;
using Failover.Sessions;
using Failover.Shared;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Failover.Leaderships;

/// <summary>Tracks this member's stuck services, reports them to the cluster, and decides when their action is due. Thread-safe.</summary>
/// <remarks>It polls while any service is stuck, because thousands can become stuck together, and each report covers all.</remarks>
internal sealed class StuckServiceTracker(
    ClusterSettings settings,
    DriverContext context,
    IMemberDriver driver,
    FailedHost host,
    StuckServiceGuard guard,
    FailoverMetrics metrics,
    [FromKeyedServices(FailoverClock.Key)] TimeProvider time,
    GuardedLoggerFactory loggers) : IDisposable
{
    public static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(500);

    private readonly ILogger _logger = loggers.CreateLogger(LogCategories.LeaderServiceRunner);
    private readonly Lock _gate = new();
    private readonly HashSet<Entry> _entries = [];
    private bool _isPolling;
    private volatile bool _isDisposed;

    /// <summary>When a shutdown was first observed, or null. For the polling loop only.</summary>
    private long? _shutdownSeenAt;

    /// <summary>Reports a run as stuck until its execution ends.</summary>
    /// <param name="run">The run.</param>
    /// <param name="execution">Completes when the service has been disposed of.</param>
    /// <param name="wasHealthy">Whether the member was healthy when the stop began.</param>
    public async Task TrackAsync(ServiceRun run, Task execution, bool wasHealthy)
    {
        var (election, term) = (run.Leadership.Election, run.Leadership.Term);
        var entry = new Entry(run, time.GetTimestamp(), time.GetUtcNow()) { IsPlannedStop = wasHealthy };
        lock (_gate)
        {
            _entries.Add(entry);
            if (!_isPolling)
            {
                _isPolling = true;
                PollAsync().Discard(_logger);
            }
        }

        metrics.ServiceStuck(election);
        _logger.ServiceStuck(election, run.Service, run.Options.StopTimeout.TotalSeconds, term, DescribeConsequence(run));
        await execution.ConfigureAwait(false);
        lock (_gate)
        {
            _entries.Remove(entry);
        }

        metrics.StuckServiceEnded(election);
        _logger.StuckServiceEnded(election, run.Service, term);
    }

    /// <inheritdoc />
    public void Dispose() => _isDisposed = true;

    private static string DescribeConsequence(ServiceRun run)
    {
        const string keepsLeading = "This member keeps the leadership until the service or the process ends.";
        var action = run.Options.StuckServiceAction;
        if (!run.Leadership.IsHeld)
        {
            return "The leadership has ended, so the service may be running concurrently with the new leader's. Restart this process.";
        }

        return action == StuckServiceAction.Report
            ? $"{keepsLeading} To replace an unhealthy or failed leader automatically, set StuckServiceAction to StopHost."
            : $"{keepsLeading} {action} applies if the member is unhealthy, or this term has failed or exceeds its ProgressTimeout.";
    }

    private async Task PollAsync()
    {
        while (!_isDisposed)
        {
            await Task.Delay(Interval, time).ConfigureAwait(false);
            Entry[] entries;
            lock (_gate)
            {
                if (_entries.Count == 0)
                {
                    _isPolling = false;
                    driver.ReportStuckServices([]);
                    return;
                }

                entries = [.. _entries];
            }

            ApplyActions(entries);
            Report(entries);

            // This logs, so it comes last: a logger that blocks may be why the service is stuck, and must not prevent the report.
            guard.CompleteHostStop();
        }
    }

    private void ApplyActions(Entry[] entries)
    {
        var isShuttingDown = IsShuttingDown();
        foreach (var entry in entries.Where(entry => !entry.IsActionApplied))
        {
            // A shutdown keeps its time limits. One that StopHost began also covers the services that become stuck a moment later.
            var mayAct = !isShuttingDown || (guard.HasStoppedHost && entry.Run.Options.StuckServiceAction == StuckServiceAction.StopHost);
            var leadership = entry.Run.Leadership;
            if (mayAct && leadership.IsHeld && (IsBroken(leadership) || leadership.IsProgressOverdue))
            {
                entry.IsActionApplied = true;
                guard.ReplaceLeader(entry.Run);
            }
        }
    }

    private void Report(Entry[] entries)
    {
        // The alert delay does not advance during a shutdown, which is about to end the service.
        if (!IsShuttingDown())
        {
            var now = time.GetTimestamp();
            foreach (var entry in entries)
            {
                entry.StuckFor = time.GetElapsedTime(entry.StuckAt, now);
                entry.IsPlannedStop &= entry.Run.Leadership.IsHeld && !IsBroken(entry.Run.Leadership);
                entry.IsProgressOverdue = entry.Run.Leadership.IsProgressOverdue;
            }
        }

        driver.ReportStuckServices(
            [.. entries.Select(entry => new StuckRun(Describe(entry), entry.StuckFor, entry.IsPlannedStop && !entry.IsProgressOverdue))]);
    }

    private bool IsBroken(HeldLeadership leadership) => !driver.IsHealthy || leadership.HasFailedService;

    /// <summary>A shutdown stops counting once it has exceeded its time limit, as it does if a callback blocks it.</summary>
    private bool IsShuttingDown()
    {
        if (!host.IsStopping && !context.IsStopping && !guard.HasStoppedHost)
        {
            return false;
        }

        _shutdownSeenAt ??= time.GetTimestamp();
        return time.GetElapsedTime(_shutdownSeenAt.Value) <= settings.MaxStopTime;
    }

    private StuckService Describe(Entry entry) => new()
    {
        Member = settings.Self,
        Election = entry.Run.Leadership.Election,
        Service = entry.Run.Service,
        Term = entry.Run.Leadership.Term,
        Since = entry.Since,
        HoldsLeadership = entry.Run.Leadership.IsHeld,

        // The process exits before the alert delay has passed, and nothing else would name the service.
        IsOverdue = entry.IsActionApplied && guard.HasStoppedHost && entry.Run.Options.StuckServiceAction == StuckServiceAction.StopHost,
    };

    private sealed class Entry(ServiceRun run, long stuckAt, DateTimeOffset since)
    {
        public ServiceRun Run => run;

        public long StuckAt => stuckAt;

        public DateTimeOffset Since => since;

        public TimeSpan StuckFor { get; set; }

        /// <summary>Never becomes true again, so that changing health cannot resolve and repeat a notification.</summary>
        public bool IsPlannedStop { get; set; }

        /// <summary>A planned stop counts as failed only while this is true.</summary>
        public bool IsProgressOverdue { get; set; }

        public bool IsActionApplied { get; set; }
    }
}
