using Failover.Diagnostics;
using Failover.Leases;
using Failover.Sessions;
using Microsoft.Extensions.Logging;

namespace Failover.Hosting;

/// <summary>Keeps the warm-up from costing this member its lease.</summary>
internal sealed class WarmUpGuard(CpuQuota? quota, Timing timing, LeaseWatchdog watchdog, ILogger logger)
{
    /// <summary>Under a lower limit the JIT alone exhausts the quota, and the kernel then suspends the renewals as well.</summary>
    private const double MinCores = 1;

    /// <summary>Runs the warm-up unless the CPU limit is small, and cancels it as soon as a renewal of the lease is late.</summary>
    public async Task RunAsync(SessionLease lease, Func<CancellationToken, Task> warmUp, CancellationToken cancellationToken)
    {
        if (quota is { Cores: < MinCores })
        {
            logger.WarmUpSkipped(quota.Cores);
            return;
        }

        // Not disposed, because the watchdog may be about to cancel it.
        var late = new CancellationTokenSource();
        using var either = CancellationTokenSource.CreateLinkedTokenSource(late.Token, cancellationToken);
        var isOver = false;
        watchdog.Watch(() => Volatile.Read(ref isOver) ? null : lease.LateAt(timing), () => watchdog.Cancel(late));
        try
        {
            await warmUp(either.Token).ConfigureAwait(false);
        }
        catch (OperationCanceledException) when (late.IsCancellationRequested)
        {
            logger.WarmUpAbandoned();
        }
        finally
        {
            Volatile.Write(ref isOver, true);
        }
    }
}
