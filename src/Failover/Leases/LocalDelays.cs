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
    private const string BlockingAdvice =
        "Remove blocking calls from thread pool threads, or raise ThreadPool.SetMinThreads. A long queue has the same effect, so use " +
        "Parallel.ForEachAsync instead of one Task.Run for each of many items. To tolerate such a wait, raise " +
        "Failover:MaxThreadPoolDelay, or Failover:LeaseDuration if the wait was already below that limit.";

    private const string DiskAdvice =
        "The data directory was being written, and the Raft library blocks up to two pool threads while it flushes. If that disk is " +
        "slow, use a faster one or raise ThreadPool.SetMinThreads. Only if it is fast, look for blocking calls in the application, " +
        "or for a long queue of Task.Run items, which Parallel.ForEachAsync avoids.";

    public LocalDelays Since(LocalDelays previous) =>
        new(Gc - previous.Gc, Throttled - previous.Throttled, Paused - previous.Paused, ThreadPool - previous.ThreadPool);

    /// <summary>Logs the cause of the longest delay, unless that is shorter than the threshold.</summary>
    public void Report(ILogger logger, TimeSpan threshold, bool wasLogWritten = false)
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
            var advice = wasLogWritten ? DiskAdvice : BlockingAdvice;
            logger.LeaseLostToThreadPool(ThreadPool.TotalMilliseconds, System.Threading.ThreadPool.PendingWorkItemCount, advice);
        }
    }

    private static TimeSpan Max(params TimeSpan[] spans) => spans.Max();
}
