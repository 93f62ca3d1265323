using System.Collections.Concurrent;
using System.Security.Cryptography;

namespace Failover.IntegrationTests.RandomCalls;

/// <summary>A scenario's sizes, features and random choices. Thread-safe.</summary>
/// <remarks>Each scenario uses a subset of the features, because one can hide the faults of another, as a restart hides a leak.</remarks>
internal sealed class Plan
{
    /// <summary>These often leave elections without a leader, and most calls then have no effect.</summary>
    private static readonly Feature[] Rare =
        [Feature.ChangeHealth, Feature.Drain, Feature.Pause, Feature.Depose, Feature.Partitions, Feature.Observers, Feature.Approval];

    private readonly Random _random;
    private readonly Feature[] _features;
    private readonly ConcurrentDictionary<Feature, bool> _used = [];

    public Plan(int seed)
    {
        // Random returns correlated sequences for consecutive seeds.
        _random = new Random(BitConverter.ToInt32(SHA256.HashData(BitConverter.GetBytes(seed))));
        _features = [.. Enum.GetValues<Feature>().Where(feature => Rare.Contains(feature) ? OneIn(4) : !OneIn(4))];
        Members = Pick<string[]>([["n1", "w1"], ["n1", "w1", "w2"], ["n1", "n2", "n3"], ["n1", "n2", "n3", "w1"]]);
        Keys = [.. Enumerable.Range(0, Pick([1, 2, 4, 30, 400])).Select(number => $"k{number}")];
        MaxPauseMs = Pick([20, 80, 250]);
        FailureAction = OneIn(2) ? ServiceFailureAction.ResignAndQuarantine : Pick(Enum.GetValues<ServiceFailureAction>());
        HasLoops = Uses(Feature.Loops);
        MaxConcurrency = HasLoops && Uses(Feature.LimitedLoops) ? Pick([1, 3]) : null;
    }

    public string[] Members { get; }

    public string[] Keys { get; }

    /// <summary>The longest pause between two calls of one caller.</summary>
    public int MaxPauseMs { get; }

    public ServiceFailureAction FailureAction { get; }

    public bool HasLoops { get; }

    /// <summary>The limit of each loop, or null.</summary>
    public int? MaxConcurrency { get; }

    /// <summary>While this is set, no call or fault is generated, so that the cluster can converge.</summary>
    public bool IsQuiet { get => Volatile.Read(ref field); set => Volatile.Write(ref field, value); }

    public IEnumerable<Feature> Used => _used.Keys;

    public static bool IsVoter(string member) => member.StartsWith('n');

    /// <summary>Returns whether the scenario has a feature, which then counts as used.</summary>
    public bool Uses(Feature feature) => _features.Contains(feature) && _used.GetOrAdd(feature, true);

    public bool Generates(Feature feature, int oneIn = 1) => !IsQuiet && OneIn(oneIn) && Uses(feature);

    /// <summary>Returns a random feature of a range, or null if the scenario lacks that feature or is quiet.</summary>
    public Feature? Choose(Feature first, Feature last)
    {
        var feature = first + Next(last - first + 1);
        return Generates(feature) ? feature : null;
    }

    public int Next(int limit)
    {
        lock (_random)
        {
            return _random.Next(limit);
        }
    }

    public bool OneIn(int count) => Next(count) == 0;

    public T Pick<T>(IReadOnlyList<T> choices) => choices[Next(choices.Count)];

    /// <summary>Every order of magnitude is equally likely, because races need both very short and long delays.</summary>
    public TimeSpan Duration(int maxMs) => TimeSpan.FromMilliseconds(Math.Pow(maxMs, Next(1001) / 1000.0));

    public Task DelayAsync(int maxMs, CancellationToken token = default) => Task.Delay(Duration(maxMs), TimeProvider.System, token);

    /// <summary>Blocks the calling thread, as a busy machine does.</summary>
    public void Stall() => SpinWait.SpinUntil(() => IsQuiet, Duration(40));

    public override string ToString() =>
        $"{string.Join(' ', Members)}, {Keys.Length} keys, pauses up to {MaxPauseMs} ms, {FailureAction}, limit {MaxConcurrency}; " +
        string.Join(' ', _features);
}
