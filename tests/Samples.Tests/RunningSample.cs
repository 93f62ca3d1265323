using System.Diagnostics;
using System.Globalization;

namespace Samples.Tests;

/// <summary>A sample that runs as a process of its own, with a data directory of its own, until the test ends.</summary>
internal sealed class RunningSample : IAsyncDisposable
{
    private const string Leading = "leading in term ";

    private static readonly TimeSpan HangTimeout = TimeSpan.FromMinutes(2);

    private readonly TempDirectory _data = new();
    private readonly Process _process;
    private readonly List<string> _lines = [];
    private TaskCompletionSource _printed = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private bool _hasEnded;
    private bool _isKilled;

    /// <summary>Starts a sample.</summary>
    /// <param name="name">The sample's assembly.</param>
    /// <param name="arguments">What follows on the command line.</param>
    public RunningSample(string name, params string[] arguments)
        : this(name, [], new Dictionary<string, string>(), arguments)
    {
    }

    /// <summary>Starts a sample through another program, and with more in its environment.</summary>
    public RunningSample(string name, string[] launcher, IReadOnlyDictionary<string, string> environment, params string[] arguments)
    {
        string[] verbs = [.. arguments.TakeWhile(argument => !argument.StartsWith('-'))];
        string[] command =
            [.. launcher, "dotnet", PathOf(name), .. verbs, $"--Failover:DataDirectory={_data.FullName}", .. arguments[verbs.Length..]];
        var start = new ProcessStartInfo(command[0], command[1..])
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            WorkingDirectory = _data.FullName,
        };
        start.Environment["DOTNET_ENVIRONMENT"] = "Development";
        foreach (var (variable, value) in environment)
        {
            start.Environment[variable] = value;
        }

        _process = Process.Start(start)!;
        _process.OutputDataReceived += (_, line) => Keep(line.Data);
        _process.ErrorDataReceived += (_, line) => Keep(line.Data);
        _process.BeginOutputReadLine();
        _process.BeginErrorReadLine();
    }

    public bool HasExited => _isKilled || _process.HasExited;

    /// <summary>Everything that the sample has printed so far.</summary>
    public string Output
    {
        get
        {
            lock (_lines)
            {
                return string.Join('\n', _lines);
            }
        }
    }

    /// <summary>Returns the assembly of a program, which is built next to this project in <c>artifacts/bin</c>.</summary>
    public static string PathOf(string name)
    {
        var configuration = new DirectoryInfo(AppContext.BaseDirectory);
        return Path.Combine(configuration.Parent!.Parent!.FullName, name, configuration.Name, $"{name}.dll");
    }

    /// <summary>Waits until one of them leads in a later term. A term can pass without work, when its leader has to join again first.</summary>
    public static async Task<(RunningSample Sample, long Term)> LeaderAsync(IEnumerable<RunningSample> samples, long afterTerm)
    {
        var waiting = samples.ToDictionary(sample => sample.LineAsync(line => TermOf(line) > afterTerm, $"that it leads after term {afterTerm}"));
        var first = await Task.WhenAny(waiting.Keys);
        return (waiting[first], TermOf(await first));
    }

    /// <summary>Waits for a line that contains the text, and returns it; at once if it was printed before.</summary>
    public Task<string> LineAsync(string text) => LineAsync(line => line.Contains(text, StringComparison.Ordinal), $"'{text}'");

    /// <summary>Waits for a line, as above.</summary>
    public async Task<string> LineAsync(Predicate<string> isMeant, string description)
    {
        using var patience = CancellationTokenSource.CreateLinkedTokenSource(TestContext.Current.CancellationToken);
        patience.CancelAfter(HangTimeout);
        while (true)
        {
            Task printed;
            lock (_lines)
            {
                if (_lines.Find(isMeant) is { } found)
                {
                    return found;
                }

                printed = _printed.Task;
                if (_hasEnded)
                {
                    break;
                }
            }

            try
            {
                await printed.WaitAsync(patience.Token);
            }
            catch (OperationCanceledException)
            {
                break;
            }
        }

        lock (_lines)
        {
            throw new TimeoutException($"The sample never printed {description}, but:\n{string.Join('\n', _lines)}");
        }
    }

    /// <summary>Sends SIGTERM, and returns the exit code. Not for Windows.</summary>
    public async Task<int> TerminateAsync()
    {
        using var kill = Process.Start("/bin/sh", ["-c", $"kill {_process.Id}"]);
        await _process.WaitForExitAsync().WaitAsync(HangTimeout, TestContext.Current.CancellationToken);
        return _process.ExitCode;
    }

    /// <summary>Kills the sample. May be repeated.</summary>
    public async ValueTask DisposeAsync()
    {
        if (_isKilled)
        {
            return;
        }

        _isKilled = true;
        _process.Kill();
        await _process.WaitForExitAsync();
        _process.Dispose();
        _data.Dispose();
    }

    private static long TermOf(string line) =>
        line.Split(Leading) is [_, var term] ? long.Parse(term, CultureInfo.InvariantCulture) : 0;

    /// <param name="line">Null when one of its streams has ended, and so has the sample.</param>
    private void Keep(string? line)
    {
        lock (_lines)
        {
            _hasEnded |= line is null;
            if (line is not null)
            {
                _lines.Add(line);
            }

            _printed.SetResult();
            _printed = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        }
    }
}
