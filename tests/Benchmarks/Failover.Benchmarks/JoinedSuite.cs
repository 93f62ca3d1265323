using System.Diagnostics;
using System.Globalization;
using System.Runtime.Versioning;
using Failover.Testing;

namespace Failover.Benchmarks;

/// <summary>Measures the load that non-voting members put on the voters, and the failover time of a non-voting leader.</summary>
[UnsupportedOSPlatform("windows")]
internal static class JoinedSuite
{
    private static readonly int[] Counts = [0, 50, 200];
    private static readonly string[] Leading = ["x1", "x2", "x3"];
    private static readonly TimeSpan MaxWaitTime = TimeSpan.FromMinutes(5);
    private static readonly TimeSpan Settle = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan SampleTime = TimeSpan.FromSeconds(20);

    public static async Task RunAsync(int runs)
    {
        await MeasureVotersAsync();
        await MeasureFailoversAsync(runs);
    }

    /// <summary>The clusters run side by side, so that a busy machine affects all of them.</summary>
    private static async Task MeasureVotersAsync()
    {
        var clusters = Counts.Select(_ => new BenchCluster(MemberBuild.Own)).ToArray();
        try
        {
            foreach (var (cluster, count) in clusters.Zip(Counts))
            {
                cluster.StartAll();
                await cluster.NextAsync("began", MaxWaitTime);
                if (count > 0)
                {
                    cluster.Join("x", count);
                    await cluster.NextAsync("joined", MaxWaitTime);
                }
            }

            await Task.Delay(Settle, TimeProvider.System);
            var before = clusters.Select(ProcessorTimes).ToArray();
            await Task.Delay(SampleTime, TimeProvider.System);
            Console.WriteLine("| Non-voting members | CPU per voter (% of a core) | Busiest voter | Resident memory (MB) |");
            Console.WriteLine("| --- | --- | --- | --- |");
            for (var index = 0; index < clusters.Length; index++)
            {
                var used = ProcessorTimes(clusters[index]).Zip(before[index], (after, first) => (after - first) / SampleTime * 100).ToArray();
                var memory = Voters(clusters[index]).Average(member => member.ResidentBytes / 1e6);
                Console.WriteLine(string.Create(
                    CultureInfo.InvariantCulture, $"| {Counts[index]} | {used.Average():F1} | {used.Max():F1} | {memory:F0} |"));
            }
        }
        finally
        {
            foreach (var cluster in clusters)
            {
                await cluster.DisposeAsync();
            }
        }
    }

    /// <summary>Alternately kills a voting and a non-voting leader.</summary>
    private static async Task MeasureFailoversAsync(int runs)
    {
        await using var voting = new BenchCluster(MemberBuild.Own);
        await using var joined = new BenchCluster(MemberBuild.Own);
        voting.StartAll();
        joined.StartAll();
        var votingLeader = (await voting.NextAsync("began", MaxWaitTime)).Member;
        var joinedLeader = (await joined.NextAsync("began", MaxWaitTime)).Member;
        Array.ForEach(Leading, name => joined.Join(name, 1));
        await Task.Delay(Settle, TimeProvider.System);
        joinedLeader = await KillAsync(joined, joinedLeader, []);
        List<double> votingTimes = [];
        List<double> joinedTimes = [];
        for (var run = 0; run < runs; run++)
        {
            votingLeader = await KillAsync(voting, votingLeader, votingTimes);
            joinedLeader = await KillAsync(joined, joinedLeader, joinedTimes);
        }

        Console.WriteLine();
        Console.WriteLine(Samples.Header);
        Console.WriteLine(new Samples("Voting leader killed (ms)", votingTimes).ToRow());
        Console.WriteLine(new Samples("Non-voting leader killed (ms)", joinedTimes).ToRow());
    }

    private static async Task<string> KillAsync(BenchCluster cluster, string leader, List<double> times)
    {
        var at = Stopwatch.GetTimestamp();
        cluster.Member(leader).Send(ProcessSignal.Kill);
        var next = await cluster.NextAsync("began", MaxWaitTime);
        times.Add(Stopwatch.GetElapsedTime(at, next.At).TotalMilliseconds);
        await Suite.RestartAsync(cluster, leader);
        return next.Member;
    }

    private static TimeSpan[] ProcessorTimes(BenchCluster cluster) => [.. Voters(cluster).Select(member => member.ProcessorTime)];

    private static IEnumerable<MemberProcess> Voters(BenchCluster cluster) =>
        cluster.Members.Where(member => member.Name.StartsWith('n')).OrderBy(member => member.Name, StringComparer.Ordinal);
}
