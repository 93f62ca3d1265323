using System.Collections.Concurrent;
using Failover.Testing;

namespace Samples.Tests.Poller;

/// <summary>A voter that runs <c>Poller.Replica</c>. It keeps its ports and its log across restarts.</summary>
internal sealed class PollerReplica(string name) : IAsyncDisposable
{
    private readonly ReservedPort _clusterPort = new();
    private readonly ReservedPort _httpPort = new();
    private readonly ConcurrentQueue<Line> _output = [];
    private MemberProcess? _process;

    public string Name => name;

    public string ClusterAddress => $"127.0.0.1:{_clusterPort.Number}";

    public string Url => $"http://127.0.0.1:{_httpPort.Number}";

    public MemberProcess Process => _process!;

    /// <summary>The log so far, without stack traces and completed rounds.</summary>
    public IEnumerable<string> Output => _output
        .Where(line => !line.Text.Contains("   at ", StringComparison.Ordinal) && line.Text != "Completed a round.")
        .Select(line => $"{line.Time:HH:mm:ss.fff} {name} {line.Text}");

    public async Task StartAsync(string[] settings)
    {
        await (_process?.DisposeAsync() ?? ValueTask.CompletedTask);
        _process = MemberProcess.Start(
            name,
            RunningSample.PathOf("Poller.Replica"),
            [$"--urls={Url}", $"--Failover:Member={name}", .. settings],
            text => _output.Enqueue(new Line(TimeProvider.System.GetUtcNow(), text)));
    }

    /// <summary>Returns when each line that contains the text was logged.</summary>
    public DateTimeOffset[] TimesOf(string text) =>
        [.. _output.Where(line => line.Text.Contains(text, StringComparison.Ordinal)).Select(line => line.Time)];

    public async ValueTask DisposeAsync()
    {
        await (_process?.DisposeAsync() ?? ValueTask.CompletedTask);
        _clusterPort.Dispose();
        _httpPort.Dispose();
    }

    private sealed record Line(DateTimeOffset Time, string Text);
}
