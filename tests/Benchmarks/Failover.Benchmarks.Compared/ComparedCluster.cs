using System.Diagnostics;
using System.Runtime.Versioning;
using Failover.Testing;

namespace Failover.Benchmarks.Compared;

/// <summary>The three processes of one system, and the time without a leader after each fault.</summary>
[UnsupportedOSPlatform("windows")]
internal sealed class ComparedCluster(MemberBuild build, TimeSpan timeout) : IAsyncDisposable
{
    private readonly BenchCluster _cluster = new(build);
    private readonly List<(ProcessSignal Signal, double Milliseconds)> _times = [];
    private string _leader = "";
    private string? _successor;

    public IEnumerable<MemberProcess> Members => _cluster.Members;

    /// <summary>In milliseconds; infinite if no leader appeared before the timeout.</summary>
    public IReadOnlyList<double> TimesOf(ProcessSignal signal) => [.. _times.Where(time => time.Signal == signal).Select(time => time.Milliseconds)];

    /// <summary>Starts the processes and waits for a leader.</summary>
    public async Task StartAsync()
    {
        _cluster.StartAll();
        _leader = (await _cluster.NextAsync("began", timeout)).Member;
    }

    /// <summary>Sends the leader a signal, waits for its successor, and kills the process if it is still running.</summary>
    public async Task SignalLeaderAsync(ProcessSignal signal)
    {
        // With a short lease, the leader may have changed while other members were starting.
        _leader = _cluster.TakeLast("began") ?? _leader;
        var process = _cluster.Member(_leader);
        var at = Stopwatch.GetTimestamp();
        process.Send(signal);
        try
        {
            (_successor, _, var began) = await _cluster.NextAsync("began", timeout);
            _times.Add((signal, Stopwatch.GetElapsedTime(at, began).TotalMilliseconds));
        }
        catch (OperationCanceledException)
        {
            _successor = null;
            _times.Add((signal, double.PositiveInfinity));
        }

        await process.DisposeAsync();
    }

    /// <summary>Restarts the previous leader, and waits for a leader if there is none.</summary>
    public async Task RestartAsync()
    {
        _cluster.Start(_leader);
        _leader = _successor ?? (await _cluster.NextAsync("began", timeout)).Member;
    }

    public ValueTask DisposeAsync() => _cluster.DisposeAsync();
}
