using System.Diagnostics;
using System.Globalization;
using System.Runtime.Versioning;
using Failover.Testing;

namespace Failover.Benchmarks;

/// <summary>What members without a vote cost those that vote, and how soon one of them that leads is followed.</summary>
[UnsupportedOSPlatform("windows")]
internal static class JoinedSuite
{
    private static readonly int[] Counts = [0, 50, 200];
    private static readonly string[] Leading = ["x1", "x2", "x3"];
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(5);
    private static readonly TimeSpan Settle = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan Watched = TimeSpan.FromSeconds(20);

    public static async Task RunAsync(int runs)
    {
        await MeasureVotersAsync();
        await MeasureFailoversAsync(runs);
    }

    /// <summary>Clusters beside each other, watched in the same seconds: so a busy machine slows all of them.</summary>
    private static async Task MeasureVotersAsync()
    {
        var clusters = Counts.Select(_ => new BenchCluster(Form.Own)).ToArray();
        try
        {
            foreach (var (cluster, count) in clusters.Zip(Counts))
            {
                cluster.StartAll();
                await cluster.NextAsync("began", Patience);
                if (count > 0)
                {
                    cluster.Join("x", count);
                    await cluster.NextAsync("joined", Patience);
                }
            }

            await Task.Delay(Settle, TimeProvider.System);
            var before = clusters.Select(ProcessorTimes).ToArray();
            await Task.Delay(Watched, TimeProvider.System);
            Console.WriteLine("| members without a vote | a voter: processor (% of a core) | the busiest | resident memory (MB) |");
            Console.WriteLine("| --- | --- | --- | --- |");
            for (var index = 0; index < clusters.Length; index++)
            {
                var used = ProcessorTimes(clusters[index]).Zip(before[index], (after, first) => (after - first) / Watched * 100).ToArray();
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

    /// <summary>Kills leaders in turns: one that votes, and one that does not.</summary>
    private static async Task MeasureFailoversAsync(int runs)
    {
        await using var voting = new BenchCluster(Form.Own);
        await using var joined = new BenchCluster(Form.Own);
        voting.StartAll();
        joined.StartAll();
        var votingLeader = (await voting.NextAsync("began", Patience)).Member;
        var joinedLeader = (await joined.NextAsync("began", Patience)).Member;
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
        Console.WriteLine("| leader killed, to the next leader acting (ms) | | runs | min | p50 | p95 | max | |");
        Console.WriteLine("| --- | --- | --- | --- | --- | --- | --- | --- |");
        Console.WriteLine(new Figures("it votes", votingTimes, "").ToRow());
        Console.WriteLine(new Figures("it has no vote", joinedTimes, "").ToRow());
    }

    private static async Task<string> KillAsync(BenchCluster cluster, string leader, List<double> times)
    {
        var at = Stopwatch.GetTimestamp();
        cluster.Member(leader).Send(ProcessSignal.Kill);
        var next = await cluster.NextAsync("began", Patience);
        times.Add(Stopwatch.GetElapsedTime(at, next.At).TotalMilliseconds);
        await Suite.RestartAsync(cluster, leader);
        return next.Member;
    }

    private static TimeSpan[] ProcessorTimes(BenchCluster cluster) => [.. Voters(cluster).Select(member => member.ProcessorTime)];

    private static IEnumerable<MemberProcess> Voters(BenchCluster cluster) =>
        cluster.Members.Where(member => member.Name.StartsWith('n')).OrderBy(member => member.Name, StringComparer.Ordinal);
}
