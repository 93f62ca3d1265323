using System.Globalization;

namespace Failover.Benchmarks;

/// <summary>Counts the failovers in clusters with different leases while no member fails.</summary>
internal static class LeaseSuite
{
    private static readonly TimeSpan[] Leases = [TimeSpan.FromSeconds(0.5), TimeSpan.FromSeconds(1), TimeSpan.FromSeconds(2)];

    /// <param name="duration">How long to count, for each row.</param>
    /// <param name="rows">For each row, whether the cores are busy.</param>
    public static async Task RunAsync(TimeSpan duration, IEnumerable<bool> rows)
    {
        await using var group = new ClusterGroup(Leases.Select(lease => MemberBuild.Own with { Lease = lease }));
        await group.StartAsync();
        var columns = Leases.Select(lease => string.Create(CultureInfo.InvariantCulture, $"{lease.TotalSeconds} s lease"));
        Console.WriteLine($"| Needless failovers in {duration.TotalSeconds:F0} s | {string.Join(" | ", columns)} |");
        Console.WriteLine($"| --- |{string.Concat(Leases.Select(_ => " --- |"))}");
        foreach (var isBusy in rows)
        {
            using var ended = new CancellationTokenSource();
            for (var core = 0; isBusy && core < Environment.ProcessorCount; core++)
            {
                new Thread(Spin) { IsBackground = true }.Start(ended.Token);
            }

            var counts = await Task.WhenAll(group.Clusters.Select(cluster => CountAsync(cluster, duration)));
            await ended.CancelAsync();
            Console.WriteLine($"| {(isBusy ? "Every core busy" : "Idle machine")} | {string.Join(" | ", counts)} |");
        }
    }

    private static async Task<int> CountAsync(BenchCluster cluster, TimeSpan duration)
    {
        var began = TimeProvider.System.GetTimestamp();
        return (await cluster.WithinAsync(duration)).Count(line => line.What == "ended" && line.At >= began);
    }

    private static void Spin(object? ended)
    {
        while (!((CancellationToken)ended!).IsCancellationRequested)
        {
            // Occupies a core, as another process's calculation would.
        }
    }
}
