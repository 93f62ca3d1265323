using System.Collections.Concurrent;
using System.Diagnostics;
using System.Globalization;
using Failover.Diagnostics;

namespace Failover.IntegrationTests.Randomized;

/// <summary>Runs one scenario per seed, and fails the test if any has findings. It sets failpoints, so the test must run alone.</summary>
internal sealed class ScenarioRunner(string test, ITestOutputHelper output)
{
    public const string MinutesVariable = "FAILOVER_RANDOM_MINUTES";
    private const string SeedVariable = "FAILOVER_RANDOM_SEED";

    /// <summary>A scenario mostly waits for timeouts, so several fit on one core.</summary>
    public required int ConcurrentScenarios { get; init; }

    public required int EntriesPerSnapshot { get; init; }

    /// <summary>Turns a start, stop or command that hangs into a finding.</summary>
    public TimeSpan Timeout { get; init; } = TimeSpan.FromMinutes(5);

    /// <summary>Returns consecutive seeds until the configured minutes have passed.</summary>
    public static IEnumerable<int> ReadSeeds()
    {
        var duration = TimeSpan.FromMinutes(Read(MinutesVariable, 0d));
        var firstSeed = Read(SeedVariable, 1);
        var started = Stopwatch.GetTimestamp();
        return Enumerable.Range(0, int.MaxValue)
            .TakeWhile(offset => offset == 0 || Stopwatch.GetElapsedTime(started) < duration)
            .Select(offset => unchecked(firstSeed + offset));
    }

    /// <summary>Returns the coverage marks that the scenarios have reached.</summary>
    public async Task<IReadOnlyList<string>> RunAsync(IEnumerable<int> seeds, Func<Journal, Task> scenario)
    {
        var journals = new ConcurrentQueue<Journal>();

        // A slow flush blocks a pool thread, and here all members share one pool.
        ThreadPool.GetMinThreads(out var workers, out var ports);
        ThreadPool.SetMinThreads(Math.Max(workers, 32), ports);
        Failpoints.Reached = FaultyDisk.OnFailpoint;
        Failpoints.EntriesPerSnapshot = EntriesPerSnapshot;
        try
        {
            var options = new ParallelOptions
            {
                MaxDegreeOfParallelism = ConcurrentScenarios,
                CancellationToken = TestContext.Current.CancellationToken,
            };
            await Parallel.ForEachAsync(seeds, options, async (seed, _) => journals.Enqueue(await RunOneAsync(seed, scenario)));
        }
        finally
        {
            (Failpoints.Reached, Failpoints.EntriesPerSnapshot) = (null, null);
            ThreadPool.SetMinThreads(workers, ports);
        }

        var failed = journals.Where(journal => journal.HasFindings).OrderBy(journal => journal.Seed).ToArray();
        var summary = $"{failed.Length} of {journals.Count} scenarios failed, starting at seed {journals.Min(journal => journal.Seed)}.";
        output.WriteLine(summary);
        var marks = journals.SelectMany(journal => journal.Marks).Order(StringComparer.Ordinal).ToArray();
        foreach (var (mark, count) in marks.CountBy(name => name))
        {
            output.WriteLine($"{mark}: {count}");
        }

        Assert.True(
            failed.Length == 0,
            $"{summary} To repeat one in a long run, set {SeedVariable} to its seed.\n\n"
                + string.Join("\n\n", failed.Select(journal => journal.Describe())));
        return marks;
    }

    private static T Read<T>(string variable, T fallback)
        where T : IParsable<T>
    {
        if (Environment.GetEnvironmentVariable(variable) is not { Length: > 0 } text)
        {
            return fallback;
        }

        return T.TryParse(text, CultureInfo.InvariantCulture, out var value)
            ? value
            : throw new FormatException($"{variable} is '{text}', which is not a valid {typeof(T).Name}. Set it to a number such as 5.");
    }

    private async Task<Journal> RunOneAsync(int seed, Func<Journal, Task> scenario)
    {
        var journal = new Journal(seed, test);
        try
        {
            await scenario(journal).WaitAsync(Timeout, TimeProvider.System);
        }
        catch (Exception error)
        {
            journal.Report("nothing hangs or throws", error.ToString());
        }

        await journal.CloseAsync();
        return journal;
    }
}
