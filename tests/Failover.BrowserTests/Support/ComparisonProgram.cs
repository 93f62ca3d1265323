using System.Collections.Concurrent;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Failover.Testing;

namespace Failover.BrowserTests.Support;

/// <summary>Runs the comparison program as a user does. It starts two clusters of three processes and serves the page.</summary>
[CollectionDefinition]
[LiveLesson]
public sealed partial class ComparisonProgram : IAsyncDisposable, ICollectionFixture<ComparisonProgram>
{
    /// <summary>Six processes start at once, on a machine that may be busy.</summary>
    private static readonly TimeSpan HangTimeout = TimeSpan.FromSeconds(150);

    /// <summary>On GitHub, Spectre.Console colors its output even in a pipe. Setting the variable makes every run cover that.</summary>
    private static readonly ProcessSurroundings GitHubActions = new()
    {
        Environment = new Dictionary<string, string> { ["GITHUB_ACTIONS"] = "true" },
    };

    private readonly ConcurrentQueue<string> _output = new();

    /// <summary>Closes an event stream at once instead of draining it, because a phone may have only a few connections.</summary>
    private readonly HttpClient _http = new(new SocketsHttpHandler { ResponseDrainTimeout = TimeSpan.Zero });

    private TaskCompletionSource<string> _address = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private string[] _ports = ["--port", "0", "--phones", "0"];
    private MemberProcess? _process;

    /// <summary>Starts the program on the first call, and returns the URL of its page once the lesson can begin.</summary>
    public async Task<string> AddressAsync()
    {
        _process ??= MemberProcess.Start(
            "comparison",
            Path.Combine(AppContext.BaseDirectory, "Comparison.dll"),
            [.. _ports, "--end-with-input"],
            Read,
            GitHubActions);
        await Task.WhenAny(_address.Task, _process.Exited).WaitAsync(HangTimeout, TimeProvider.System, TestContext.Current.CancellationToken);
        return _address.Task.IsCompleted ? await _address.Task : throw new InvalidOperationException($"The comparison exited: {Output}");
    }

    /// <summary>Stops the program and starts it on the same ports. Completes once the lesson can begin again.</summary>
    public async Task RestartAsync()
    {
        _ports = ["--port", $"{new Uri(await AddressAsync()).Port}", "--phones", $"{new Uri(Phones.Address).Port}"];
        await StopAsync();
        _output.Clear();
        _address = new(TaskCreationOptions.RunContinuationsAsynchronously);
        await AddressAsync();
    }

    public string Output => string.Join(Environment.NewLine, _output);

    /// <summary>The CPU time of the program's own process, without the members.</summary>
    public TimeSpan ProcessorTime => _process!.ProcessorTime;

    /// <summary>The loopback URL of the phones' page, and the join code.</summary>
    public (string Address, string Code) Phones =>
        (PhoneLine().Match(Output).Result("http://127.0.0.1:$1/"), PhoneLine().Match(Output).Groups[2].Value);

    /// <summary>The loopback form of the URL in the QR code.</summary>
    public string ScannedAddress => $"{Phones.Address}#{Phones.Code}";

    /// <summary>Returns the events in the log files of a cluster's members, each with the member that logged it.</summary>
    public IEnumerable<(string Member, JsonNode Event)> ReadLogs(string mode)
    {
        var directory = Regex.Match(Output, $"Logs of the {mode} cluster: (.+)").Groups[1].Value.Trim();
        foreach (var path in Directory.EnumerateFiles(directory, "*.clef"))
        {
            using var reader = new StreamReader(new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite));

            // The last line is empty, or is still being written.
            foreach (var line in reader.ReadToEnd().Split('\n').SkipLast(1))
            {
                yield return (Path.GetFileName(path).Split('-')[0], JsonNode.Parse(line)!);
            }
        }
    }

    /// <summary>Returns the snapshot that the page currently receives.</summary>
    public async Task<JsonNode> SnapshotAsync() => await ReadStateAsync($"{await AddressAsync()}/events");

    /// <summary>Returns the state that the phone with a secret currently receives.</summary>
    public Task<JsonNode> PhoneStateAsync(string phone) => ReadStateAsync($"{Phones.Address}events?phone={phone}");

    private async Task<JsonNode> ReadStateAsync(string url)
    {
        await using var events = await _http.GetStreamAsync(new Uri(url), TestContext.Current.CancellationToken);
        using var reader = new StreamReader(events);
        var line = await reader.ReadLineAsync(TestContext.Current.CancellationToken);
        return JsonNode.Parse(line!["data: ".Length..])!;
    }

    public async ValueTask DisposeAsync()
    {
        _http.Dispose();
        await StopAsync();
    }

    private async Task StopAsync()
    {
        if (_process is null)
        {
            return;
        }

        // On SIGTERM the program deletes its files. Its child processes always exit with it.
        _process.Send(ProcessSignal.Terminate);
        Task exited = _process.Exited.WaitAsync(HangTimeout, TimeProvider.System);
        await exited.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await _process.DisposeAsync();
        _process = null;
    }

    private void Read(string coloredLine)
    {
        var line = ColorCode().Replace(coloredLine, "");
        _output.Enqueue(line);
        if (line.StartsWith("Ready.", StringComparison.Ordinal))
        {
            _address.TrySetResult(Address().Match(Output).Value);
        }
    }

    [GeneratedRegex(@"\e\[[0-9;]*m")]
    private static partial Regex ColorCode();

    [GeneratedRegex(@"http://127\.0\.0\.1:\d+")]
    private static partial Regex Address();

    [GeneratedRegex(@"Phones can join at \S+?:(\d+), code (\d{4})")]
    private static partial Regex PhoneLine();
}
