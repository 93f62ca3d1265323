using Failover.Diagnostics;
using Microsoft.Extensions.Logging;

namespace Failover.Leases;

/// <summary>The time for which this process could not work, by cause.</summary>
/// <param name="Gc">The GC had suspended all threads.</param>
/// <param name="Throttled">The CPU limit had suspended the process.</param>
/// <param name="Paused">A dedicated thread could not run, for any reason.</param>
/// <param name="ThreadPool">A work item waited for the thread pool, for any reason.</param>
internal readonly record struct LocalDelays(TimeSpan Gc, TimeSpan Throttled, TimeSpan Paused, TimeSpan ThreadPool)
{
    public LocalDelays Since(LocalDelays previous) =>
        new(Gc - previous.Gc, Throttled - previous.Throttled, Paused - previous.Paused, ThreadPool - previous.ThreadPool);

    /// <summary>Logs the cause of the longest delay, unless that is shorter than the threshold.</summary>
    public void Report(ILogger logger, TimeSpan threshold)
    {
        // Whatever stops all threads also delays the dedicated thread and the thread pool, so only the excess counts for those.
        var explained = Max(Gc, Throttled);
        var longest = Max(explained, Paused - explained, ThreadPool - Max(explained, Paused));
        if (longest < threshold)
        {
            return;
        }

        if (longest == Gc)
        {
            logger.LeaseLostToGc(Gc.TotalMilliseconds);
        }
        else if (longest == Throttled)
        {
            logger.LeaseLostToThrottling(Throttled.TotalMilliseconds);
        }
        else if (longest == Paused - explained)
        {
            logger.LeaseLostToPause(Paused.TotalMilliseconds);
        }
        else
        {
            logger.LeaseLostToThreadPool(ThreadPool.TotalMilliseconds, System.Threading.ThreadPool.PendingWorkItemCount);
        }
    }

    private static TimeSpan Max(params TimeSpan[] spans) => spans.Max();
}
