using System.Collections.Concurrent;
using System.Diagnostics;
using System.Globalization;
using Failover.Diagnostics;

namespace Failover.IntegrationTests.Randomized;

/// <summary>Runs whole members under random faults and checks safety and liveness; see docs/design/verification.md.</summary>
[Collection<RunsAlone>]
public sealed class RandomizedTests(ITestOutputHelper output)
{
    private const string MinutesVariable = "FAILOVER_RANDOM_MINUTES";
    private const string SeedVariable = "FAILOVER_RANDOM_SEED";

    /// <summary>A scenario mostly waits for timeouts, so several fit on one core.</summary>
    private const int ConcurrentScenarios = 6;

    [OptInFact(MinutesVariable)]
    public async Task Members_stay_safe_under_random_faults_and_converge_afterwards()
    {
        var duration = TimeSpan.FromMinutes(Read(MinutesVariable, 0d));
        var firstSeed = Read(SeedVariable, 1);
        var started = Stopwatch.GetTimestamp();
        var seeds = Enumerable.Range(0, int.MaxValue)
            .TakeWhile(offset => offset == 0 || Stopwatch.GetElapsedTime(started) < duration)
            .Select(offset => unchecked(firstSeed + offset));
        var journals = new ConcurrentQueue<Journal>();

        // A slow flush blocks a pool thread, and here all members share one pool.
        ThreadPool.GetMinThreads(out var workers, out var ports);
        ThreadPool.SetMinThreads(Math.Max(workers, 32), ports);
        Failpoints.Reached = FaultyDisk.OnFailpoint;
        Failpoints.EntriesPerSnapshot = 7;
        try
        {
            var options = new ParallelOptions
            {
                MaxDegreeOfParallelism = ConcurrentScenarios,
                CancellationToken = TestContext.Current.CancellationToken,
            };
            await Parallel.ForEachAsync(seeds, options, async (seed, _) => journals.Enqueue(await Scenario.RunAsync(seed)));
        }
        finally
        {
            (Failpoints.Reached, Failpoints.EntriesPerSnapshot) = (null, null);
            ThreadPool.SetMinThreads(workers, ports);
        }

        var failed = journals.Where(journal => journal.HasFindings).OrderBy(journal => journal.Seed).ToArray();
        var summary = $"{failed.Length} of {journals.Count} scenarios failed, starting at seed {firstSeed}.";
        output.WriteLine(summary);
        foreach (var (procedure, runs) in journals.SelectMany(journal => journal.Procedures).CountBy(name => name))
        {
            output.WriteLine($"{procedure}: {runs}");
        }

        Assert.True(
            failed.Length == 0,
            $"{summary} To repeat one, set {SeedVariable} to its seed.\n\n"
                + string.Join("\n\n", failed.Select(journal => journal.Describe())));
    }

    private static T Read<T>(string variable, T fallback)
        where T : IParsable<T> =>
        Environment.GetEnvironmentVariable(variable) is not { Length: > 0 } text ? fallback
        : T.TryParse(text, CultureInfo.InvariantCulture, out var value) ? value
        : throw new FormatException($"{variable} is '{text}', which is not a valid {typeof(T).Name}. Set it to a number such as 5.");
}
