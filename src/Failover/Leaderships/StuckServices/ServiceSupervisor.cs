using Failover.Diagnostics;
using Failover.Driver;
using Failover.Leases;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Failover.Leaderships;

/// <summary>Waits for runs of leader services to end, and applies <see cref="ElectionOptions.StopTimeout"/> to them. Thread-safe.</summary>
internal sealed class ServiceSupervisor(
    StuckServiceTracker stuckServices,
    StuckServiceGuard guard,
    IMemberDriver driver,
    LeaseWatchdog watchdog,
    [FromKeyedServices(FailoverClock.Key)] TimeProvider time,
    GuardedLoggerFactory loggers)
{
    private readonly ILogger _logger = loggers.CreateLogger(LogCategories.LeaderServiceRunner);
    private readonly TaskCompletionSource _shutdownDeadline = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Completes when the run no longer holds up its leadership, which is never before its execution has ended.</summary>
    public async Task WaitForEndAsync(ServiceRun run, Task execution)
    {
        if (run.Options.StuckServiceAction == StuckServiceAction.TerminateProcess)
        {
            guard.TerminateIfOutlivingLease(run, execution);
        }

        await Task.WhenAny(execution, run.Leadership.StopRequested, run.Errors.Failure).ConfigureAwait(false);
        var stopBegan = time.GetTimestamp();
        var wasHealthy = driver.IsHealthy;
        await WaitAtMostAsync(execution, run.Options.StopTimeout).ConfigureAwait(false);
        if (!execution.IsCompleted && run.Errors.Failure.IsCompleted)
        {
            // A stop method may be waiting for the work that has failed.
            watchdog.Cancel(run.FailedStopTimeout);
            await WaitAtMostAsync(execution, ForcedStop.GracePeriod).ConfigureAwait(false);
        }

        if (!execution.IsCompleted)
        {
            await stuckServices.TrackAsync(run, execution, wasHealthy).ConfigureAwait(false);
        }

        await WaitForBackgroundWorkAsync(run, run.Options.StopTimeout - time.GetElapsedTime(stopBegan)).ConfigureAwait(false);
    }

    /// <summary>Ends the waits for <see cref="ServiceRun.BackgroundWork"/>, so that a shutdown can still hand over.</summary>
    public void StopWaitingForBackgroundWork() => _shutdownDeadline.TrySetResult();

    /// <summary>The wait is limited, because a service may deliberately abandon work that cannot be cancelled.</summary>
    private async Task WaitForBackgroundWorkAsync(ServiceRun run, TimeSpan timeout)
    {
        if (run.BackgroundWork.IsCompleted)
        {
            return;
        }

        var leadership = run.Leadership;
        await WaitAtMostAsync(Task.WhenAny(run.BackgroundWork, leadership.Ended, _shutdownDeadline.Task), timeout).ConfigureAwait(false);
        if (!run.BackgroundWork.IsCompleted && leadership.IsHeld)
        {
            _logger.BackgroundWorkAbandoned(leadership.Election, run.Service, leadership.Term);
        }
    }

    private async Task WaitAtMostAsync(Task task, TimeSpan timeout)
    {
        if (timeout > TimeSpan.Zero)
        {
            await task.WaitAsync(timeout, time).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }
}
