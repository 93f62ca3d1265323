using System.Diagnostics;
using System.Runtime.Versioning;
using Failover.Testing;

namespace Failover.Benchmarks.Compared;

/// <summary>The three processes of one contender, and how long each fault has left them without a leader.</summary>
/// <param name="form">What the processes run.</param>
/// <param name="patience">How long the next leader is waited for.</param>
[UnsupportedOSPlatform("windows")]
internal sealed class ComparedCluster(Form form, TimeSpan patience) : IAsyncDisposable
{
    private readonly BenchCluster _cluster = new(form);
    private readonly List<(ProcessSignal Signal, double Milliseconds)> _times = [];
    private string _leader = "";
    private string? _successor;

    public IEnumerable<MemberProcess> Members => _cluster.Members;

    /// <summary>In milliseconds; infinite where nobody led in time.</summary>
    public IReadOnlyList<double> TimesOf(ProcessSignal signal) => [.. _times.Where(time => time.Signal == signal).Select(time => time.Milliseconds)];

    /// <summary>Returns when one of them leads.</summary>
    public async Task StartAsync()
    {
        _cluster.StartAll();
        _leader = (await _cluster.NextAsync("began", patience)).Member;
    }

    /// <summary>Sends the leader a signal, waits for the next, and ends what is left of the process.</summary>
    public async Task HarmLeaderAsync(ProcessSignal signal)
    {
        // With a short lease, the leader may have changed while other members were starting.
        _leader = _cluster.TakeLast("began") ?? _leader;
        var process = _cluster.Member(_leader);
        var at = Stopwatch.GetTimestamp();
        process.Send(signal);
        try
        {
            (_successor, _, var began) = await _cluster.NextAsync("began", patience);
            _times.Add((signal, Stopwatch.GetElapsedTime(at, began).TotalMilliseconds));
        }
        catch (OperationCanceledException)
        {
            _successor = null;
            _times.Add((signal, double.PositiveInfinity));
        }

        await process.DisposeAsync();
    }

    /// <summary>Starts the member again that was harmed, and returns when somebody leads.</summary>
    public async Task RestartAsync()
    {
        _cluster.Start(_leader);
        _leader = _successor ?? (await _cluster.NextAsync("began", patience)).Member;
    }

    public ValueTask DisposeAsync() => _cluster.DisposeAsync();
}
