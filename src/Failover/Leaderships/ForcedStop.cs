using Failover.Leases;
using Microsoft.Extensions.DependencyInjection;

namespace Failover.Leaderships;

/// <summary>Calls the stop methods of hosted services, and cancels their token once a graceful stop takes too long.</summary>
/// <remarks>
/// The token is never cancelled while the leadership is held. In a handover, the service could then return before its work has ended, and
/// that work would overlap the successor's.
/// </remarks>
internal sealed class ForcedStop(LeaseWatchdog watchdog, [FromKeyedServices(FailoverClock.Key)] TimeProvider time)
{
    /// <summary>How long a call may continue without the leadership before its token is cancelled.</summary>
    public static readonly TimeSpan GracePeriod = TimeSpan.FromSeconds(1);

    /// <summary>Calls a stop method, and waits for it even after its token has been cancelled.</summary>
    public async Task CallAsync(Func<CancellationToken, Task> stop, HeldLeadership leadership)
    {
        // Not disposed, because the watchdog may be about to cancel it.
        var forced = new CancellationTokenSource();
        var returned = new TaskCompletionSource();

        // Started before the call, which may block until its token is cancelled.
        _ = CancelWhenLateAsync(forced, returned.Task, leadership);
        try
        {
            await stop(forced.Token).ConfigureAwait(false);
        }
        finally
        {
            returned.SetResult();
        }
    }

    private async Task CancelWhenLateAsync(CancellationTokenSource forced, Task returned, HeldLeadership leadership)
    {
        await Task.WhenAny(returned, leadership.Ended).ConfigureAwait(false);
        await returned.WaitAsync(GracePeriod, time).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (!returned.IsCompleted)
        {
            watchdog.Cancel(forced);
        }
    }
}
