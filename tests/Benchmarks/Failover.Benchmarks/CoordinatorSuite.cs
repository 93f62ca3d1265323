using System.Diagnostics;
using System.Globalization;
using System.Runtime.Versioning;
using Failover.Testing;

namespace Failover.Benchmarks;

/// <summary>Measures the time from killing the coordinator until another member knows its successor.</summary>
[UnsupportedOSPlatform("windows")]
internal static class CoordinatorSuite
{
    /// <summary>Restarting a member takes seconds, so two clusters share that wait. More would overload a small machine.</summary>
    private const int MaxClusters = 2;

    /// <summary>Separates the work of one cluster from the next measurement.</summary>
    private static readonly TimeSpan Gap = TimeSpan.FromMilliseconds(200);

    private static readonly TimeSpan RestartTime = TimeSpan.FromSeconds(4);

    public static async Task RunAsync(int kills)
    {
        await using var group = new ClusterGroup(Enumerable.Repeat(MemberBuild.Own, Math.Min(kills, MaxClusters)));
        await group.StartAsync();
        List<double> times = [];
        while (times.Count < kills)
        {
            List<(BenchCluster Cluster, string Member)> killed = [];
            foreach (var cluster in group.Clusters.Take(kills - times.Count))
            {
                var coordinator = await FindCoordinatorAsync(cluster);
                var time = await KillAsync(cluster, coordinator);
                killed.Add((cluster, coordinator));

                // A negative time means that the coordinator stepped down just before the kill.
                if (time >= 0)
                {
                    times.Add(time);
                }
            }

            killed.ForEach(each => each.Cluster.Start(each.Member));
            await Quiescence.WaitAsync(group.Members, RestartTime);
        }

        var samples = new Samples("", times);
        var (median, p95) = (samples.Median, samples.Percentile(95));
        Console.WriteLine("| Kills | Median (ms) | 95th percentile (ms) | Maximum (ms) | 95th percentile / median |");
        Console.WriteLine("| --- | --- | --- | --- | --- |");
        Console.WriteLine(string.Create(
            CultureInfo.InvariantCulture, $"| {times.Count} | {median:F0} | {p95:F0} | {times.Max():F0} | {p95 / median:F1} |"));
    }

    /// <summary>Waits out an election, which a step-down or a busy machine can cause at any time.</summary>
    private static async Task<string> FindCoordinatorAsync(BenchCluster cluster)
    {
        using var timeout = new CancellationTokenSource(TimeSpan.FromSeconds(30), TimeProvider.System);
        string coordinator;
        while ((coordinator = await cluster.CoordinatorAsync("n1")) == "-")
        {
            Console.Error.WriteLine("Waiting for a coordinator.");
            await Task.Delay(Gap, TimeProvider.System, timeout.Token);
        }

        return coordinator;
    }

    private static async Task<double> KillAsync(BenchCluster cluster, string coordinator)
    {
        await cluster.AwaitSuccessorAsync(coordinator == "n1" ? "n2" : "n1", coordinator);
        await Task.Delay(Gap, TimeProvider.System);
        var at = Stopwatch.GetTimestamp();
        cluster.Member(coordinator).Send(ProcessSignal.Kill);
        var time = Stopwatch.GetElapsedTime(at, (await cluster.NextAsync("succeeded")).At).TotalMilliseconds;
        Console.Error.WriteLine(string.Create(CultureInfo.InvariantCulture, $"Coordinator {coordinator} was replaced after {time:F0} ms."));
        await cluster.Member(coordinator).DisposeAsync();
        await Task.Delay(Gap, TimeProvider.System);
        return time;
    }
}
