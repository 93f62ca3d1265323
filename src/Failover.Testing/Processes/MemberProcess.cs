using System.Diagnostics;

namespace Failover.Testing;

/// <summary>Starts, signals and cleans up a real member process. Supported on Linux, Windows and macOS. Thread-safe.</summary>
/// <remarks>
/// The child's standard input stays open for the lifetime of this process. A member that exits when its input closes is therefore never
/// orphaned, even if this process is killed.
/// </remarks>
public sealed class MemberProcess : IAsyncDisposable
{
    private readonly Process _process;
    private readonly Action<ProcessSignal> _send;
    private readonly Lock _signalling = new();
    private volatile bool _isDisposed;

    private MemberProcess(string name, Process process, string? stopLine)
    {
        Name = name;
        _process = process;
        _send = OperatingSystem.IsWindows() ? new WindowsSignals(process, stopLine).Send : new UnixSignals(process.Id).Send;
    }

    /// <summary>The member's name.</summary>
    public string Name { get; }

    /// <summary>The process ID.</summary>
    public int Id => _process.Id;

    /// <summary>Whether the process has exited.</summary>
    public bool HasExited => _isDisposed || _process.HasExited;

    /// <summary>The exit code, available after the process has exited.</summary>
    public int ExitCode => _process.ExitCode;

    /// <summary>Completes when the process exits.</summary>
    public Task Exited => _process.WaitForExitAsync();

    /// <summary>The total CPU time used by the process.</summary>
    public TimeSpan ProcessorTime
    {
        get
        {
            _process.Refresh();
            return _process.TotalProcessorTime;
        }
    }

    /// <summary>The working set of the process, in bytes.</summary>
    public long ResidentBytes
    {
        get
        {
            _process.Refresh();
            return _process.WorkingSet64;
        }
    }

    /// <summary>Starts a member.</summary>
    /// <param name="name">The member's name.</param>
    /// <param name="program">
    /// The path of an executable, or of a <c>.dll</c> to run with the same <c>dotnet</c> host as this process.
    /// </param>
    /// <param name="arguments">The command-line arguments.</param>
    /// <param name="line">Called on any thread with each line of standard output and standard error. May be null.</param>
    /// <param name="surroundings">The environment to start the process in, such as a network namespace. May be null.</param>
    public static MemberProcess Start(
        string name, string program, IEnumerable<string> arguments, Action<string>? line = null, ProcessSurroundings? surroundings = null)
    {
        ArgumentNullException.ThrowIfNull(arguments);
        surroundings ??= new ProcessSurroundings();
        var isAssembly = program.EndsWith(".dll", StringComparison.OrdinalIgnoreCase);
        string[] command =
        [
            .. surroundings.Launcher,
            .. isAssembly ? [Environment.GetEnvironmentVariable("DOTNET_HOST_PATH") ?? "dotnet", program] : new[] { program },
            .. arguments,
        ];
        var start = new ProcessStartInfo(command[0], command[1..])
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        if (OperatingSystem.IsWindows())
        {
            // Ctrl+Break can only be sent to a whole process group.
            start.CreateNewProcessGroup = surroundings.WindowsStopLine is null;
        }

        foreach (var (variable, value) in surroundings.Environment)
        {
            start.Environment[variable] = value;
        }

        var process = new Process { StartInfo = start };
        process.OutputDataReceived += (_, output) => Forward(line, output.Data);
        process.ErrorDataReceived += (_, output) => Forward(line, output.Data);
        process.Start();
        process.BeginOutputReadLine();
        process.BeginErrorReadLine();
        return new MemberProcess(name, process, surroundings.WindowsStopLine);
    }

    /// <summary>Sends a signal, or its equivalent on Windows. Does nothing if the process has exited.</summary>
    /// <exception cref="InvalidOperationException">Windows could not suspend, resume or interrupt the process.</exception>
    public void Send(ProcessSignal signal)
    {
        lock (_signalling)
        {
            if (!HasExited)
            {
                _send(signal);
            }
        }
    }

    /// <summary>Writes a line to the process's standard input.</summary>
    /// <param name="line">The line.</param>
    public async Task WriteLineAsync(string line)
    {
        await _process.StandardInput.WriteLineAsync(line).ConfigureAwait(false);
        await _process.StandardInput.FlushAsync().ConfigureAwait(false);
    }

    /// <summary>Kills the process, even if it is suspended, and waits for it to exit.</summary>
    public async ValueTask DisposeAsync()
    {
        if (_isDisposed)
        {
            return;
        }

        if (!_process.HasExited)
        {
            _process.Kill();
        }

        await _process.WaitForExitAsync().ConfigureAwait(false);
        lock (_signalling)
        {
            _isDisposed = true;
            _process.Dispose();
        }
    }

    private static void Forward(Action<string>? line, string? text)
    {
        if (text is not null)
        {
            line?.Invoke(text);
        }
    }
}
