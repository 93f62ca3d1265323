using System.Collections.Concurrent;
using System.Diagnostics;
using System.Globalization;
using System.Text.Json;
using System.Threading.Channels;
using Failover.Testing;

namespace Failover.Cli.Tests.Running;

/// <summary>Real <c>failover run</c> processes, whose programs record their work, and a voter in this process that they can join.</summary>
internal sealed class RunCluster : IAsyncDisposable
{
    public const string Election = "dispatcher";

    /// <summary>A lease that outlasts any pause of a busy machine.</summary>
    public const string LongLease = "--Failover:LeaseDuration=00:01:00";

    /// <summary>
    /// A shell with a grandchild in another process group, which timeout creates. Both inherit a file lock, so the next run detects any
    /// process that is left, even a frozen one. The grandchild takes a moment to stop, or ignores SIGTERM if the file "stubborn" exists.
    /// </summary>
    private const string Script = """
        if [ "$1" != worker ]; then
            exec 9>>lock
            flock -n 9 || echo "overlap $FAILOVER_TERM" >>journal
            timeout 600 sh "$0" worker $PPID $$ &
            wait $!
            exit
        fi
        if [ -e stubborn ]; then
            trap '' TERM
        else
            trap 'trap "" TERM; sleep 0.2; echo "finished $FAILOVER_TERM" >>journal; exit' TERM
        fi
        echo "work $FAILOVER_TERM" >>journal
        echo "started $FAILOVER_TERM $FAILOVER_MEMBER $2 $3 $$"
        while :; do
            sleep 0.02
            echo "work $FAILOVER_TERM" >>journal
        done
        """;

    private static readonly TimeSpan HangTimeout = TimeSpan.FromMinutes(2);

    private readonly TempDirectory _folder = new();
    private readonly ReservedPort _port = new();
    private readonly ReservedPort _http = new();
    private readonly CancellationTokenSource _stopVoter = new();
    private readonly Channel<ProgramRun> _runs = Channel.CreateUnbounded<ProgramRun>();
    private readonly ConcurrentQueue<string> _log = new();
    private readonly List<Process> _processes = [];
    private readonly Dictionary<string, Process> _wrappers = [];
    private readonly string[] _program;
    private Task _voter = Task.CompletedTask;

    /// <param name="program">A program that records its work as the script does, or null for the script, which needs Linux.</param>
    public RunCluster(string[]? program = null)
    {
        _program = program ?? ["sh", "work.sh"];
        File.WriteAllText(_folder.PathOf("work.sh"), Script);
        Proxy = new PartitionProxy(_port.Number);
    }

    /// <summary>The route to the voter.</summary>
    public PartitionProxy Proxy { get; }

    /// <summary>The address of the management API.</summary>
    public string Url => $"http://127.0.0.1:{_http.Number}";

    /// <summary>What the programs have recorded, in order, without a line that is still being written.</summary>
    public string[] Journal => LiveFile.ReadLines(_folder.PathOf("journal"));

    public Process this[string member] => _wrappers[member];

    /// <summary>Makes programs that start later ignore SIGTERM.</summary>
    public void IgnoreSigterm() => File.WriteAllText(_folder.PathOf("stubborn"), "");

    /// <summary>Starts the voter and non-voting wrappers, and returns the first run once all of them are candidates.</summary>
    public async Task<ProgramRun> StartAsync(string[] members, params string[] options)
    {
        _voter = new Tool().RunUntilAsync(
            _stopVoter.Token,
            "serve", "--member=voter", $"--members=voter={Proxy.Address}", $"--listen=127.0.0.1:{_port.Number}", $"--data={_folder.FullName}/voter",
            $"--http={Url}", "--anonymous", "--Logging:LogLevel:Default=None", "--Failover:CrashDetection=ConnectionRefusedByProxy");
        foreach (var member in members)
        {
            Start(member, ["--join", Proxy.Address, .. options]);
        }

        await WaitForCandidatesAsync(members.Length);
        return await NextRunAsync();
    }

    /// <summary>Starts a wrapper. A quarantine would only make the tests wait, and the warm-up only matters to measurements.</summary>
    public void Start(string member, params string[] options)
    {
        string[] settings = ["--Failover:Quarantine:AfterServiceFailure=00:00:00", "--Failover:WarmUp=false"];
        var wrapper = _wrappers[member] = StartCli(["run", Election, "--member", member, .. settings, .. options, "--", .. _program]);
        wrapper.ErrorDataReceived += (_, error) => _log.Enqueue($"{member}: {error.Data}");
        wrapper.BeginErrorReadLine();
    }

    public Task<ProgramRun> NextRunAsync() => _runs.Reader.ReadAsync().AsTask().WaitAsync(HangTimeout);

    /// <summary>Runs a command against the management API, and expects it to succeed.</summary>
    public async Task OperateAsync(params string[] command)
    {
        var tool = new Tool();
        Assert.True(await tool.RunAsync([.. command, "--server", Url]) == 0, tool.Error.Text);
    }

    public Task WaitForCandidatesAsync(int count) => WaitAsync(async () =>
    {
        var tool = new Tool();
        return await tool.RunAsync("explain", Election, "--server", Url, "--output", "json") == 0
            && JsonSerializer.Deserialize(tool.Out.Text, FailoverJson.Default.Explanation)!
                .Candidates.Count(candidate => candidate.Excluded is null) == count;
    });

    /// <summary>Waits until no process of any run holds the lock.</summary>
    public Task WaitUntilIdleAsync() => WaitAsync(async () =>
    {
        using var probe = Process.Start("flock", ["-n", _folder.PathOf("lock"), "true"]);
        await probe.WaitForExitAsync();
        return probe.ExitCode == 0;
    });

    /// <summary>Waits until a wrapper has logged an event.</summary>
    public Task WaitForLogAsync(string member, int eventId) => WaitAsync(() => Task.FromResult(_log.Any(line =>
        line.StartsWith(member, StringComparison.Ordinal) && line.Contains($"[{eventId}]", StringComparison.Ordinal))));

    public async Task<int> ExitCodeAsync(string member)
    {
        await this[member].WaitForExitAsync().WaitAsync(HangTimeout);
        return this[member].ExitCode;
    }

    /// <summary>No run started while a process of another was left, and no work followed that of a later term.</summary>
    public void AssertNoOverlap()
    {
        var journal = Journal;
        Assert.DoesNotContain(journal, line => line.StartsWith("overlap", StringComparison.Ordinal));
        long[] terms = [.. journal.Select(line => long.Parse(line.Split(' ')[1], CultureInfo.InvariantCulture))];
        Assert.NotEmpty(terms);
        Assert.Equal(terms.Order(), terms);
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var process in _processes)
        {
            ToolProcess.KillWrapper(process);
            await process.WaitForExitAsync().WaitAsync(HangTimeout);
            process.Dispose();
        }

        TestContext.Current.TestOutputHelper?.WriteLine(string.Join('\n', _log));
        await _stopVoter.CancelAsync();
        await _voter;
        Array.ForEach<IDisposable>([_stopVoter, Proxy, _port, _http], resource => resource.Dispose());
        _folder.Dispose();
    }

    private static async Task WaitAsync(Func<Task<bool>> condition)
    {
        for (var started = Stopwatch.GetTimestamp(); !await condition();)
        {
            Assert.True(Stopwatch.GetElapsedTime(started) < HangTimeout, "The condition was not met in time.");
            await Task.Delay(TimeSpan.FromMilliseconds(50), TimeProvider.System);
        }
    }

    /// <summary>Resets the signals, because the tests may run in the background or under nohup.</summary>
    private Process StartCli(string[] arguments)
    {
        string[] reset = OperatingSystem.IsLinux() ? ["env", "--default-signal"] : [];
        var process = ToolProcess.Start(
            [.. reset, .. ToolProcess.CommandOf("Failover.Cli.dll"), .. arguments],
            _folder.FullName,
            ("Logging__Console__FormatterName", "simple"),
            ("Logging__Console__FormatterOptions__SingleLine", "true"));
        _processes.Add(process);
        process.OutputDataReceived += (_, output) => OnOutput(output.Data ?? "");
        process.BeginOutputReadLine();
        return process;
    }

    private void OnOutput(string line)
    {
        if (line.Split(' ') is ["started", var term, var name, var guardian, var child, var grandchild])
        {
            _runs.Writer.TryWrite(new(Number(term), name, Number(guardian), Number(child), Number(grandchild)));
        }

        static int Number(string text) => int.Parse(text, CultureInfo.InvariantCulture);
    }
}
