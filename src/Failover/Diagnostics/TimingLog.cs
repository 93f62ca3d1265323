using Microsoft.Extensions.Logging;

namespace Failover.Diagnostics;

/// <summary>Log events about timings and local delays. Event ids 2510 to 2549, which never change their meaning.</summary>
internal static partial class TimingLog
{
    [LoggerMessage(2510, LogLevel.Warning,
        "The lease expired during thread pool starvation: a work item waited {Milliseconds:0} ms for the thread pool, and {Pending} are " +
        "queued. {Advice}")]
    public static partial void LeaseLostToThreadPool(this ILogger logger, double milliseconds, long pending, string advice);

    [LoggerMessage(2511, LogLevel.Warning,
        "The lease expired because GC pauses suspended this process for {Milliseconds:0} ms. Reduce allocations or the size of the heap, " +
        "or raise Failover:LeaseDuration.")]
    public static partial void LeaseLostToGc(this ILogger logger, double milliseconds);

    [LoggerMessage(2512, LogLevel.Warning,
        "The lease expired because CPU throttling suspended this process for {Milliseconds:0} ms. Raise or remove the CPU limit of its " +
        "container or service, or raise Failover:LeaseDuration.")]
    public static partial void LeaseLostToThrottling(this ILogger logger, double milliseconds);

    [LoggerMessage(2513, LogLevel.Warning,
        "The lease expired because this process was paused or got no CPU time for {Milliseconds:0} ms. Look for a suspended or migrated " +
        "machine, a debugger, a memory dump, swapping or an overloaded host.")]
    public static partial void LeaseLostToPause(this ILogger logger, double milliseconds);

    [LoggerMessage(2514, LogLevel.Information,
        "Timings for a lease of {LeaseMs} ms: RenewalInterval {RenewalMs} ms, LeaseSafetyMargin {MarginMs} ms, ElectionTimeoutLower " +
        "{LowerMs} ms, ElectionTimeoutUpper {UpperMs} ms. Those that are not set were derived from the lease.")]
    public static partial void TimingsDerived(
        this ILogger logger, double leaseMs, double renewalMs, double marginMs, double lowerMs, double upperMs);

    [LoggerMessage(2515, LogLevel.Debug,
        "The warm-up is skipped, because the CPU limit of {Cores:0.##} cores is less than one. The first failover will be slower.")]
    public static partial void WarmUpSkipped(this ILogger logger, double cores);

    [LoggerMessage(2516, LogLevel.Debug,
        "The warm-up was abandoned, because a lease renewal was late. The first failover may be slower.")]
    public static partial void WarmUpAbandoned(this ILogger logger);

    [LoggerMessage(2517, LogLevel.Warning,
        "The thread pool is starved: a work item has waited {Milliseconds:0} ms, and {Pending} are queued. This member stops renewing " +
        "its lease after {MaxMilliseconds:0} ms (Failover:MaxThreadPoolDelay). Remove blocking calls from thread pool threads.")]
    public static partial void ThreadPoolStarved(this ILogger logger, double milliseconds, long pending, double maxMilliseconds);

    [LoggerMessage(2518, LogLevel.Warning,
        "This member stopped coordinating, because its thread pool was starved while a log entry or a connection needed it. Remove " +
        "blocking calls from thread pool threads, or raise ThreadPool.SetMinThreads.")]
    public static partial void ResignedWhileStarved(this ILogger logger);

    [LoggerMessage(2519, LogLevel.Warning,
        "This member has applied no log entry for at least {Seconds:0} s, although the coordinator is ahead. It stops renewing its lease " +
        "until it applies one, because it would not learn of a promotion. Check its disk and its connections to the voters.")]
    public static partial void RenewalsWithheld(this ILogger logger, double seconds);
}
