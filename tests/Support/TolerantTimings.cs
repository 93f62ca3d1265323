namespace Failover.TestSupport;

/// <summary>Timings for tests that are not about timeouts. With the defaults, a stall of two seconds on a busy machine ends a leadership.</summary>
internal static class TolerantTimings
{
    /// <summary>For tests that expect leaderships to last and requests to be answered.</summary>
    public static void Apply(FailoverOptions options)
    {
        options.LeaseDuration = TimeSpan.FromSeconds(10);
        options.ConfirmTimeout = TimeSpan.FromMinutes(1);
        options.OperationTimeout = TimeSpan.FromMinutes(1);
        options.PolicyTimeout = TimeSpan.FromMinutes(1);
    }

    /// <summary>For tests that also expect the coordinator to stay. The first election takes longer.</summary>
    public static void ApplyWithStableCoordinator(FailoverOptions options)
    {
        Apply(options);
        options.LeaseDuration = TimeSpan.FromSeconds(15);
        options.ElectionTimeoutLower = TimeSpan.FromSeconds(2);
        options.ElectionTimeoutUpper = TimeSpan.FromSeconds(2.5);
        options.RequestTimeout = options.ConnectTimeout = options.ElectionTimeoutLower / 4;
    }
}
