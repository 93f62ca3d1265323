using System.Collections.Concurrent;
using System.Diagnostics;
using System.Globalization;
using System.Text;
using Failover.Simulation.Engine;

namespace Failover.Simulation.Runs;

/// <summary>Runs seeds on all cores until one fails. Results are counted in the order of the seeds.</summary>
internal sealed class SeedRunner
{
    private readonly SortedDictionary<string, long> _evaluations = new(StringComparer.Ordinal);
    private readonly Stopwatch _elapsed = Stopwatch.StartNew();
    private TimeSpan _simulated;
    private TimeSpan _slowest;
    private ulong _slowestSeed;
    private long _runs;

    public Coverage Coverage { get; } = new();

    /// <summary>The first scenario that failed, and how.</summary>
    public (Scenario Scenario, InvariantViolation Violation)? Failure { get; private set; }

    /// <summary>Returns whether all seeds passed. <c>afterEach</c> receives each passing seed and the digest of its run.</summary>
    public bool Run(ulong from, long seeds, Action<ulong, ulong>? afterEach = null, ulong step = 1)
    {
        foreach (var (scenario, result) in RunInOrder(from, seeds, step))
        {
            var seed = scenario.Seed;
            Count(seed, result);
            if (result.Violation is { } violation)
            {
                Failure = (scenario, violation);
                return false;
            }

            afterEach?.Invoke(seed, result.Digest);
        }

        return true;
    }

    public string Summary()
    {
        var text = new StringBuilder();
        var perSecond = _simulated.TotalSeconds / Math.Max(0.001, _elapsed.Elapsed.TotalSeconds);
        text.AppendLine(CultureInfo.InvariantCulture, $"{_runs} runs, {_simulated.TotalSeconds:F0} simulated seconds in {_elapsed.Elapsed.TotalSeconds:F1} s ({perSecond:F0} per second)");
        text.AppendLine(CultureInfo.InvariantCulture, $"slowest recovery {_slowest.TotalMilliseconds:F0} ms (seed {_slowestSeed})");
        text.AppendLine("invariants checked:");
        foreach (var (invariant, evaluations) in _evaluations)
        {
            text.AppendLine(CultureInfo.InvariantCulture, $"  {invariant,-16} {evaluations,12}");
        }

        text.AppendLine("reached:");
        foreach (var (mark, times) in Coverage.Counts)
        {
            text.AppendLine(CultureInfo.InvariantCulture, $"  {mark,-60} {times,12}");
        }

        return text.ToString();
    }

    /// <summary>Shrinks a failing scenario, and returns it with its trace.</summary>
    public static string Explain(Scenario scenario, InvariantViolation violation)
    {
        var shrunk = Shrinker.Shrink(scenario, violation.Invariant);
        var result = shrunk.Run(trace: true);
        var text = new StringBuilder();
        text.AppendLine(CultureInfo.InvariantCulture, $"Seed {scenario.Seed} violates {violation.Message}");
        text.AppendLine(
            CultureInfo.InvariantCulture, $"Shrunk to {shrunk.Plan.Count} of {scenario.Plan.Count} faults: {result.Violation?.Message}");
        text.AppendLine(CultureInfo.InvariantCulture, $"{shrunk.Settings}");
        foreach (var fault in shrunk.Plan)
        {
            text.AppendLine(CultureInfo.InvariantCulture, $"{fault}");
        }

        const int tail = 120;
        text.AppendLine(CultureInfo.InvariantCulture, $"The last {tail} of {result.Lines.Count} lines:");
        foreach (var line in result.Lines.TakeLast(tail))
        {
            text.AppendLine(line);
        }

        return text.ToString();
    }

    private ParallelQuery<(Scenario Scenario, RunResult Result)> RunInOrder(ulong from, long seeds, ulong step) =>
        Partitioner.Create(Seeds(from, seeds, step), EnumerablePartitionerOptions.NoBuffering)
            .AsParallel()
            .AsOrdered()
            .WithMergeOptions(ParallelMergeOptions.NotBuffered)
            .Select(seed => Scenario.Of(seed))
            .Select(scenario => (scenario, scenario.Run()));

    private static IEnumerable<ulong> Seeds(ulong from, long seeds, ulong step)
    {
        for (var number = 0L; number < seeds; number++)
        {
            yield return from + ((ulong)number * step);
        }
    }

    private void Count(ulong seed, RunResult result)
    {
        _runs++;
        _simulated += result.Simulated;
        Coverage.Add(result.Coverage);
        if (result.RecoveryTime > _slowest)
        {
            (_slowest, _slowestSeed) = (result.RecoveryTime, seed);
        }

        foreach (var (invariant, evaluations) in result.Evaluations)
        {
            _evaluations[invariant] = _evaluations.GetValueOrDefault(invariant) + evaluations;
        }
    }
}
