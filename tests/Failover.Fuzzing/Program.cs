using System.Diagnostics;
using System.Globalization;
using Failover.Fuzzing.Recording;
using Failover.Fuzzing.Targets;
using Xunit.MicrosoftTestingPlatform;
using Xunit.Runner.InProc.SystemConsole;

namespace Failover.Fuzzing;

/// <summary>
/// <c>--inputs 10000000</c> runs that many inputs, <c>--target http --seed 7 --block 12</c> repeats one block, and <c>--record</c>
/// regenerates the corpus. Other arguments go to the test runner.
/// </summary>
internal static class Program
{
    public static async Task<int> Main(string[] args)
    {
        if (args.Contains("--record"))
        {
            await CorpusRecorder.WriteAsync();
            return 0;
        }

        var seed = (int)(Number(args, "--seed") ?? Random.Shared.Next());
        var names = Value(args, "--target") is { } only ? [only] : AllTargets.Names;
        if (Number(args, "--block") is { } block)
        {
            await using var target = AllTargets.Create(names[0]);
            await new FuzzRun(target, seed).RunBlockAsync((int)block);
            return 0;
        }

        return Number(args, "--inputs") is { } inputs ? await FuzzAsync(names, inputs, seed) : await RunTests(args);
    }

    private static async Task<int> FuzzAsync(IReadOnlyList<string> names, long inputs, int seed)
    {
        Console.WriteLine($"seed {seed}");
        foreach (var name in names)
        {
            await using var target = AllTargets.Create(name);
            var run = new FuzzRun(target, seed);
            var count = names.Count == 1 ? inputs : inputs * target.Share / 1_000;
            await run.RunAsync(count / 100);
            var (heap, resident, clock) = (FuzzRun.MeasureMegabytes(), FuzzRun.MeasureResidentMegabytes(), Stopwatch.StartNew());
            await run.RunAsync(count);
            Console.WriteLine(string.Create(
                CultureInfo.InvariantCulture,
                $"{name}: {run.Accepted} accepted, {run.Rejected} rejected in {clock.Elapsed.TotalSeconds:F0} s; heap growth {FuzzRun.MeasureMegabytes() - heap:F1} MB (resident {FuzzRun.MeasureResidentMegabytes() - resident:F1} MB){target.Remark}"));
        }

        return 0;
    }

    /// <summary>Equivalent to the entry point that xunit generates.</summary>
    private static Task<int> RunTests(string[] args) => args.Contains("--server") || args.Contains("--internal-msbuild-node")
        ? TestPlatformTestFramework.RunAsync(args, SelfRegisteredExtensions.AddSelfRegisteredExtensions)
        : ConsoleRunner.Run(args);

    private static long? Number(string[] args, string name) => Value(args, name) is { } text ? long.Parse(text, CultureInfo.InvariantCulture) : null;

    private static string? Value(string[] args, string name) => Array.IndexOf(args, name) is >= 0 and var at && at + 1 < args.Length ? args[at + 1] : null;
}
