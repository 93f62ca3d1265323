using System.Globalization;
using System.Runtime.Versioning;
using Failover.Testing;

namespace Failover.Benchmarks;

/// <summary>Measures how the costs grow with elections and members. On a small machine, CPU time is more reliable than elapsed time.</summary>
[UnsupportedOSPlatform("windows")]
internal static class ScaleSuite
{
    private const int Runs = 5;

    private static readonly string[] Elections = ["1", "100", "1000", "10000"];
    private static readonly int[] Members = [3, 5, 7];
    private static readonly TimeSpan Settle = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan SampleTime = TimeSpan.FromSeconds(5);

    /// <summary>Measures each cluster size with each build in interleaved runs, and prints medians.</summary>
    /// <param name="arguments">Sizes, such as <c>1000</c> or <c>3x1000</c>, and builds. The defaults are all sizes and this build.</param>
    public static async Task RunAsync(IReadOnlyList<string> arguments)
    {
        var isProgram = arguments.ToLookup(argument => argument.Contains('=', StringComparison.Ordinal));
        MemberBuild[] builds = [.. isProgram[true].Select(MemberBuild.Parse).DefaultIfEmpty(MemberBuild.Own)];
        var sizes = (isProgram[false].Any() ? isProgram[false] : Elections).SelectMany(ParseSize).Order().ToArray();
        Console.WriteLine(
            "| Members | Elections | Build | First start (ms) | Its CPU time (s) | Failover of a killed member (ms) | " +
            "Handover of a stopping member (ms) | CPU time of a restart (s) | Idle CPU of all members (% of a core) | " +
            "Needless failovers in all runs |");
        Console.WriteLine("| --- | --- | --- | --- | --- | --- | --- | --- | --- | --- |");
        foreach (var (members, elections) in sizes)
        {
            List<Run> runs = [];
            foreach (var build in Enumerable.Repeat(builds, Runs).SelectMany(turn => turn))
            {
                runs.Add(await MeasureAsync(build, members, elections));
            }

            foreach (var own in runs.GroupBy(run => run.Build))
            {
                Console.WriteLine(string.Create(
                    CultureInfo.InvariantCulture,
                    $"| {members} | {elections} | {own.Key} | {Median(run => run.Start).TotalMilliseconds:F0} | " +
                    $"{Median(run => run.StartWork).TotalSeconds:F1} | {Median(run => run.Failover).TotalMilliseconds:F0} | " +
                    $"{Median(run => run.HandOver).TotalMilliseconds:F0} | {Median(run => run.ReturnWork).TotalSeconds:F1} | " +
                    $"{Median(run => run.IdleWork) / SampleTime * 100:F1} | {own.Sum(run => run.Lost)} |"));

                TimeSpan Median(Func<Run, TimeSpan> figure) => own.Select(figure).Order().ElementAt(Runs / 2);
            }
        }
    }

    private static IEnumerable<(int Members, int Elections)> ParseSize(string text) =>
        Array.ConvertAll(text.Split('x'), part => int.TryParse(part, CultureInfo.InvariantCulture, out var number) ? number : 0) switch
        {
            [> 0 and var elections] => Members.Select(members => (members, elections)),
            [> 2 and var members, > 0 and var elections] => [(members, elections)],
            _ => throw new FormatException($"'{text}' is not a size. Use ELECTIONS or MEMBERSxELECTIONS with at least 3 members, such as 5x1000."),
        };

    private static async Task<Run> MeasureAsync(MemberBuild build, int size, int elections)
    {
        // A restarted member leads nothing, so each signal needs a new cluster to move the same share.
        var handOver = await MeasureStopAsync(build, size, elections);
        await using var cluster = new ScaleCluster(build, size, elections);
        var first = await cluster.StartAllAsync();
        var firstWork = cluster.ProcessorTime;
        await SettleAsync(size);
        var idle = await WorkWithinAsync(cluster, SampleTime);
        var (victim, failover) = await cluster.EndBusiestAsync(ProcessSignal.Kill);
        cluster.Start(victim);
        var returning = await WorkWithinAsync(cluster, Settle);
        return new Run(build.Name, first, firstWork, failover, handOver, returning, idle, cluster.Lost);
    }

    private static async Task<TimeSpan> MeasureStopAsync(MemberBuild build, int size, int elections)
    {
        await using var cluster = new ScaleCluster(build, size, elections);
        await cluster.StartAllAsync();
        await SettleAsync(size);
        await Task.Delay(SampleTime, TimeProvider.System);
        return (await cluster.EndBusiestAsync(ProcessSignal.Terminate)).Time;
    }

    /// <summary>Waits for the warm-up, during which the members share the cores.</summary>
    private static Task SettleAsync(int size) => Task.Delay(Settle * size / 3, TimeProvider.System);

    private static async Task<TimeSpan> WorkWithinAsync(ScaleCluster cluster, TimeSpan time)
    {
        var before = cluster.ProcessorTime;
        await Task.Delay(time, TimeProvider.System);
        return cluster.ProcessorTime - before;
    }

    private sealed record Run(
        string Build,
        TimeSpan Start,
        TimeSpan StartWork,
        TimeSpan Failover,
        TimeSpan HandOver,
        TimeSpan ReturnWork,
        TimeSpan IdleWork,
        int Lost);
}
