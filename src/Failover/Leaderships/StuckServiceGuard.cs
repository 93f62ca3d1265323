using Failover.Diagnostics;
using Failover.Leases;
using Microsoft.Extensions.Logging;

namespace Failover.Leaderships;

/// <summary>Reports leader services that fail to stop, and terminates the process if configured to.</summary>
internal sealed class StuckServiceGuard(LeaseWatchdog watchdog, IProcessTerminator terminator, FailoverMetrics metrics, ILogger logger)
{
    /// <summary>Terminates the process if a run outlives its leadership.</summary>
    public void TerminateProcessWith(Task run, string service, HeldLeadership leadership) => watchdog.Watch(
        () => run.IsCompleted ? null : leadership.TerminateAt,
        () => terminator.Terminate(
            $"Failover: leader service {service} of election '{leadership.Election}' did not stop when the leadership in " +
            $"term {leadership.Term} was lost. Terminating the process before another member can be promoted.",
            leadership.FlushTimeout),
        outlivesHost: true);

    /// <summary>Reports a run that did not stop in time, and reports again when it ends.</summary>
    public async Task ReportAsync(Task run, string service, HeldLeadership leadership, TimeSpan stopTimeout)
    {
        metrics.ServiceStuck(leadership.Election);
        logger.ServiceStuck(leadership.Election, service, stopTimeout.TotalSeconds, leadership.Term);
        await run.ConfigureAwait(false);
        metrics.StuckServiceEnded(leadership.Election);
        logger.StuckServiceEnded(leadership.Election, service, leadership.Term);
    }
}
