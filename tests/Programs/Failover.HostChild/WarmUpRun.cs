using Failover.Hosting;

namespace Failover.HostChild;

/// <summary>Runs the warm-up, and prints every unobserved task exception. Its exit code is their number.</summary>
internal static class WarmUpRun
{
    public static async Task<int> RunAsync()
    {
        var count = 0;
        TaskScheduler.UnobservedTaskException += (_, raised) =>
        {
            Interlocked.Increment(ref count);
            Console.WriteLine(raised.Exception);
        };
        await WarmUpAsync();

        // Threads and timers that are about to end still refer to a stopped member.
        await Task.Delay(TimeSpan.FromSeconds(1), TimeProvider.System);
        GC.Collect();
        GC.WaitForPendingFinalizers();
        return Volatile.Read(ref count);
    }

    private static async Task WarmUpAsync()
    {
        await using var cluster = new WarmUpCluster();
        await cluster.RunAsync(CancellationToken.None);
    }
}
