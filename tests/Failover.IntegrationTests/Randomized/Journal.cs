using System.Collections.Concurrent;
using System.Diagnostics;
using System.Globalization;

namespace Failover.IntegrationTests.Randomized;

/// <summary>The fault schedule, member logs and findings of one scenario. Thread-safe.</summary>
internal sealed class Journal(int seed, string test)
{
    private readonly long _started = Stopwatch.GetTimestamp();
    private readonly ConcurrentQueue<string> _schedule = new();
    private readonly ConcurrentQueue<string> _log = new();
    private readonly ConcurrentDictionary<string, string> _findings = new();

    public int Seed => seed;

    /// <summary>Coverage marks: the names of the procedures and situations that the scenario has reached.</summary>
    public ConcurrentQueue<string> Marks { get; } = new();

    public bool HasFindings => !_findings.IsEmpty;

    private string LogPath => Path.Combine(AppContext.BaseDirectory, "TestResults", $"{test}-seed-{seed}.log");

    /// <summary>Records a step of the schedule.</summary>
    public void Step(string text)
    {
        _schedule.Enqueue(Stamp(text));
        Log($"== {text}");
    }

    public void Log(string text) => _log.Enqueue(Stamp(text));

    /// <summary>Records the first violation of a rule; one fault usually violates it many times.</summary>
    public void Report(string rule, string evidence)
    {
        if (_findings.TryAdd(rule, evidence))
        {
            Step($"VIOLATED: {rule}");
        }
    }

    /// <summary>Writes the log to a file if there are findings, and releases its memory.</summary>
    public async Task CloseAsync()
    {
        if (HasFindings)
        {
            Directory.CreateDirectory(Path.GetDirectoryName(LogPath)!);
            await File.WriteAllLinesAsync(LogPath, _log.Append(Describe()));
        }

        _log.Clear();
    }

    public string Describe() => string.Join(
        '\n',
        [
            .. _findings.Select(finding => $"Seed {seed} violates \"{finding.Key}\": {finding.Value}"),
            $"Member logs: {LogPath}",
            "Schedule:",
            .. _schedule,
        ]);

    private string Stamp(string text) =>
        string.Create(CultureInfo.InvariantCulture, $"{Stopwatch.GetElapsedTime(_started).TotalSeconds,8:F3} {text}");
}
