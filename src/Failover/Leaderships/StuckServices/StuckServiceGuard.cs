using Failover.Configuration;
using Failover.Diagnostics;
using Failover.Driver;
using Failover.Leases;
using Microsoft.Extensions.Logging;

namespace Failover.Leaderships;

/// <summary>Carries out the <see cref="StuckServiceAction"/>, which ends a leader service by ending its process. Thread-safe.</summary>
internal sealed class StuckServiceGuard(
    ClusterSettings settings,
    IMemberDriver driver,
    FailedHost host,
    LeaseWatchdog watchdog,
    IProcessTerminator terminator,
    GuardedLoggerFactory loggers)
{
    private readonly ILogger _logger = loggers.CreateLogger(LogCategories.LeaderServiceRunner);
    private bool _hasStoppedHost;
    private Action? _pendingHostStop;

    /// <summary>Whether a stuck service has caused the host's shutdown.</summary>
    public bool HasStoppedHost => Volatile.Read(ref _hasStoppedHost);

    /// <summary>Terminates the process if a run outlives its leadership.</summary>
    public void TerminateIfOutlivingLease(ServiceRun run, Task execution) => TerminateAt(
        () => execution.IsCompleted ? null : run.Leadership.TerminateAt,
        run,
        $"did not stop when the leadership in term {run.Leadership.Term} was lost");

    /// <summary>Applies the configured action to a stuck run that holds up the leadership of an unhealthy or failed leader.</summary>
    public void ReplaceLeader(ServiceRun run)
    {
        var reason = run.Leadership.IsProgressOverdue
            ? "it made no progress within ProgressTimeout"
            : "this member is unhealthy or a service of that term has failed";
        switch (run.Options.StuckServiceAction)
        {
            case StuckServiceAction.TerminateProcess:
                EndTerm(run, reason, timeout: TimeSpan.Zero);
                break;
            case StuckServiceAction.StopHost when host.CanStop:
                EndTerm(run, reason, settings.MaxStopTime);
                BeginHostStop(run, reason);
                break;
        }
    }

    /// <summary>Logs the reason and stops the host once, if <see cref="ReplaceLeader"/> has decided to.</summary>
    public void CompleteHostStop() => Interlocked.Exchange(ref _pendingHostStop, null)?.Invoke();

    /// <summary>Terminates the process after the timeout, or before its session can expire, unless the term's services end first.</summary>
    private void EndTerm(ServiceRun run, string reason, TimeSpan timeout)
    {
        var leadership = run.Leadership;
        var deadline = watchdog.DeadlineAfter(timeout);
        driver.FailTerm(leadership.Election, leadership.Term, $"leader service {run.Service} was stuck");
        TerminateAt(
            () => leadership.ServicesEnded.IsCompleted ? null : Math.Min(deadline, leadership.TerminateWithSessionAt),
            run,
            $"is stuck in term {leadership.Term}, and {reason}");
    }

    private void BeginHostStop(ServiceRun run, string reason)
    {
        if (Interlocked.Exchange(ref _hasStoppedHost, true))
        {
            return;
        }

        // A callback can block the host's stop. Meanwhile, a new session would let a successor start alongside the stuck service.
        driver.BeginShutdown();
        _pendingHostStop = () =>
        {
            // Log first, or the process could exit before a slow sink has the event. If the logger blocks, EndTerm ends the process.
            _logger.StuckServiceStopsHost(run.Leadership.Election, run.Service, run.Leadership.Term, reason);
            host.Stop($"Leader service {run.Service} is stuck.");
        };
    }

    private void TerminateAt(Func<long?> due, ServiceRun run, string problem) => watchdog.Watch(
        due,
        () => terminator.Terminate(
            $"Failover: leader service {run.Service} of election '{run.Leadership.Election}' {problem}. " +
            "Terminating the process before another member can be promoted.",
            run.Leadership.FlushTimeout),
        outlivesHost: true);
}
