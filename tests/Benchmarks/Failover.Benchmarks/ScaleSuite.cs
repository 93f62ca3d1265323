using System.Diagnostics;
using System.Globalization;
using System.Runtime.Versioning;

namespace Failover.Benchmarks;

/// <summary>What grows with the number of elections and members. Processor time says more than the clock where the machine is small.</summary>
[UnsupportedOSPlatform("windows")]
internal static class ScaleSuite
{
    private const int Runs = 3;

    private static readonly string[] Elections = ["1", "100", "1000", "10000"];
    private static readonly int[] Members = [3, 5, 7];
    private static readonly TimeSpan Settle = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan Watched = TimeSpan.FromSeconds(10);

    /// <summary>Measures each size of cluster with each program, in turns, and prints medians.</summary>
    /// <param name="arguments">Sizes, such as <c>1000</c> or <c>3x1000</c>, and programs; without sizes all, without programs this one.</param>
    public static async Task RunAsync(IReadOnlyList<string> arguments)
    {
        var isProgram = arguments.ToLookup(argument => argument.Contains('=', StringComparison.Ordinal));
        Form[] forms = [.. isProgram[true].Select(Form.Parse).DefaultIfEmpty(Form.Own)];
        var sizes = (isProgram[false].Any() ? isProgram[false] : Elections).SelectMany(ParseSize).Order().ToArray();
        Console.WriteLine(
            "| members | elections | form | first start, all led (ms) | its processor time (s) | a killed member's share led again (ms) | " +
            "processor time of its return (s) | idle (% of a core, all members) | leaderships lost by living members, all runs |");
        Console.WriteLine("| --- | --- | --- | --- | --- | --- | --- | --- | --- |");
        foreach (var (members, elections) in sizes)
        {
            List<Run> runs = [];
            foreach (var form in Enumerable.Repeat(forms, Runs).SelectMany(turn => turn))
            {
                runs.Add(await MeasureAsync(form, members, elections));
            }

            foreach (var own in runs.GroupBy(run => run.Form))
            {
                Console.WriteLine(string.Create(
                    CultureInfo.InvariantCulture,
                    $"| {members} | {elections} | {own.Key} | {Median(run => run.Start).TotalMilliseconds:F0} | " +
                    $"{Median(run => run.StartWork).TotalSeconds:F1} | {Median(run => run.Failover).TotalMilliseconds:F0} | " +
                    $"{Median(run => run.ReturnWork).TotalSeconds:F1} | {Median(run => run.IdleWork) / Watched * 100:F1} | {own.Sum(run => run.Lost)} |"));

                TimeSpan Median(Func<Run, TimeSpan> figure) => own.Select(figure).Order().ElementAt(Runs / 2);
            }
        }
    }

    private static IEnumerable<(int Members, int Elections)> ParseSize(string text) =>
        Array.ConvertAll(text.Split('x'), part => int.TryParse(part, CultureInfo.InvariantCulture, out var number) ? number : 0) switch
        {
            [> 0 and var elections] => Members.Select(members => (members, elections)),
            [> 2 and var members, > 0 and var elections] => [(members, elections)],
            _ => throw new FormatException($"'{text}' is no size. Give elections, such as 1000, or three or more members with them: 5x1000."),
        };

    private static async Task<Run> MeasureAsync(Form form, int size, int elections)
    {
        await using var cluster = new ScaleCluster(form, size, elections);
        var began = Stopwatch.GetTimestamp();
        foreach (var name in cluster.Names)
        {
            cluster.Start(name);
        }

        var first = await cluster.AllLedAsync(began);
        var firstWork = cluster.ProcessorTime;

        // Members warm up meanwhile, and share the processors.
        await Task.Delay(Settle * size / 3, TimeProvider.System);
        var idle = await WorkWithinAsync(cluster, Watched);
        began = Stopwatch.GetTimestamp();
        var victim = await cluster.KillAsync();
        var again = await cluster.AllLedAsync(began);
        cluster.Start(victim);
        var returning = await WorkWithinAsync(cluster, Settle);
        return new Run(form.Name, first, firstWork, again, returning, idle, cluster.Lost);
    }

    private static async Task<TimeSpan> WorkWithinAsync(ScaleCluster cluster, TimeSpan time)
    {
        var before = cluster.ProcessorTime;
        await Task.Delay(time, TimeProvider.System);
        return cluster.ProcessorTime - before;
    }

    private sealed record Run(string Form, TimeSpan Start, TimeSpan StartWork, TimeSpan Failover, TimeSpan ReturnWork, TimeSpan IdleWork, int Lost);
}
