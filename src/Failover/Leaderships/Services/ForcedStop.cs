using Failover.Diagnostics;
using Failover.Leases;
using Failover.Shared;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Failover.Leaderships;

/// <summary>Calls the stop methods of hosted services, and cancels their token once a graceful stop takes too long.</summary>
/// <remarks>
/// While the leadership is held, the token is cancelled only if the service has failed. In a handover, it could otherwise return before
/// its work has ended, and that work would overlap the successor's.
/// </remarks>
internal sealed class ForcedStop(
    LeaseWatchdog watchdog, [FromKeyedServices(FailoverClock.Key)] TimeProvider time, GuardedLoggerFactory loggers)
{
    /// <summary>How long a call may continue without the leadership before its token is cancelled.</summary>
    public static readonly TimeSpan GracePeriod = TimeSpan.FromSeconds(1);

    private readonly ILogger _logger = loggers.CreateLogger(LogCategories.LeaderServiceRunner);

    /// <summary>One lost lease can force the same service to stop in thousands of elections.</summary>
    private readonly LogThrottle _warnings = new(time);

    /// <summary>Calls a stop method, and waits for it even after its token has been cancelled.</summary>
    public async Task CallAsync(Func<CancellationToken, Task> stop, ServiceRun run)
    {
        if (run.Options.StuckServiceAction == StuckServiceAction.TerminateProcess)
        {
            // A service that gave up would count as stopped, so the process would survive with its work still running.
            await stop(CancellationToken.None).ConfigureAwait(false);
            return;
        }

        // Not disposed, because the watchdog may be about to cancel it.
        var forced = CancellationTokenSource.CreateLinkedTokenSource(run.FailedStopTimeout.Token);
        var returned = new TaskCompletionSource();

        // Started before the call, which may block until its token is cancelled.
        CancelWhenLateAsync(forced, returned.Task, run).Discard(_logger);
        try
        {
            await stop(forced.Token).ConfigureAwait(false);
        }
        finally
        {
            returned.SetResult();
            if (run.FailedStopTimeout.IsCancellationRequested)
            {
                WarnOfOverlap(run);
            }
        }
    }

    private async Task CancelWhenLateAsync(CancellationTokenSource forced, Task returned, ServiceRun run)
    {
        await Task.WhenAny(returned, run.Leadership.Ended).ConfigureAwait(false);
        await returned.WaitAsync(GracePeriod, time).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (returned.IsCompleted)
        {
            return;
        }

        watchdog.Cancel(forced);
        WarnOfOverlap(run);
    }

    private void WarnOfOverlap(ServiceRun run)
    {
        if (_warnings.Allows(run.Service, out _))
        {
            _logger.ServiceStopForced(run.Leadership.Election, run.Service, run.Leadership.Term);
        }
    }
}
