using System.Diagnostics;
using System.Globalization;
using System.IO.Pipes;
using Failover.Configuration;
using Failover.Leases;
using Microsoft.Extensions.Logging;

namespace Failover.Cli.Running;

/// <summary>The wrapper's side of one <see cref="Guardian"/>. If the guardian dies or freezes, it kills the program itself.</summary>
internal sealed class GuardianProcess : IDisposable
{
    private static readonly TimeProvider Clock = BootTimeProvider.Instance;
    private static readonly TimeSpan StartTimeout = TimeSpan.FromMinutes(1);

    private readonly RunOptions _options;
    private readonly ClusterSettings _settings;
    private readonly ILogger _logger;
    private readonly Process _process;
    private readonly TaskCompletionSource _ready = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private volatile TaskCompletionSource<ProgramExit>? _exit;
    private ProcessGroup? _group;
    private long _run;
    private long _term;
    private int _pendingRequests;

    /// <summary>Starts a guardian. Call <see cref="PrepareAsync"/> next.</summary>
    public GuardianProcess(RunOptions options, ClusterSettings settings, ILogger logger)
    {
        (_options, _settings, _logger) = (options, settings, logger);
        var pipe = new AnonymousPipeServerStream(PipeDirection.In, HandleInheritability.Inheritable);
        try
        {
            _process = Process.Start(Describe([.. Guardian.CommandLine, pipe.GetClientHandleAsString(), .. options.Command]))!;
        }
        finally
        {
            pipe.DisposeLocalCopyOfClientHandle();
        }

        Exited = _process.WaitForExitAsync();
        new Thread(() => ReadResponses(pipe)) { IsBackground = true, Name = "Failover guardian responses" }.Start();
    }

    /// <summary>Completes when the guardian's process has exited.</summary>
    public Task Exited { get; }

    /// <summary>Waits for the guardian's startup and makes a trial run, so that a failover does not wait for the JIT.</summary>
    /// <exception cref="IOException">The guardian does not work.</exception>
    public async Task PrepareAsync(CancellationToken cancellationToken)
    {
        if (await Task.WhenAny(_ready.Task, Exited, Task.Delay(StartTimeout, Clock, cancellationToken)) != _ready.Task)
        {
            var problem = Exited.IsCompleted ? $"It exited with code {_process.ExitCode}." : "It did not start in time.";
            _process.Kill();
            cancellationToken.ThrowIfCancellationRequested();
            throw new IOException(problem);
        }

        _group = OperatingSystem.IsWindows() ? WindowsJob.Create(_process) : new UnixSession(_process.Id);
        var end = Clock.GetTimestamp() + Clock.ToTimestampTicks(StartTimeout);
        var exit = await RunAsync(GuardianRequest.TrialTerm, () => new Deadlines(end, end), cancellationToken);
        if (exit.Code == ProgramExit.NotStartedCode || Exited.IsCompleted)
        {
            throw new IOException($"Its trial process {exit.Description}.");
        }
    }

    /// <summary>Runs the program, and returns when its whole group has ended. Only one run may be active.</summary>
    /// <param name="term">The term of the leadership.</param>
    /// <param name="findDeadlines">Returns the current deadlines. It is called periodically.</param>
    /// <param name="changed">Causes an immediate call of <paramref name="findDeadlines"/>. It does not cancel the run.</param>
    public async Task<ProgramExit> RunAsync(long term, Func<Deadlines> findDeadlines, CancellationToken changed)
    {
        var exit = _exit = new(TaskCreationOptions.RunContinuationsAsynchronously);
        Task ended = Task.WhenAny(exit.Task, Exited);
        (_run, _term) = (_run + 1, term);
        var timing = _settings.Timing;
        var interval = timing.RenewalInterval / 2;
        while (!ended.IsCompleted)
        {
            var wake = changed.IsCancellationRequested ? CancellationToken.None : changed;
            var deadlines = findDeadlines();
            Send(new GuardianRequest(_run, term, deadlines));

            // Silence is counted in requests, so that a pause of this process is not blamed on the guardian.
            var untilOverdue = Clock.GetElapsedTime(Clock.GetTimestamp(), deadlines.KillAt) + (timing.SafetyMargin / 4);
            if (untilOverdue <= TimeSpan.Zero || Interlocked.Increment(ref _pendingRequests) * interval > timing.Lease)
            {
                break;
            }

            await Task.WhenAny(ended, Task.Delay(untilOverdue < interval ? untilOverdue : interval, Clock, wake));
        }

        return exit.Task.IsCompleted ? await exit.Task : await KillAsync();
    }

    /// <summary>Closes the guardian's input, which makes it kill any remaining processes and exit.</summary>
    public void Dispose() => _process.StandardInput.BaseStream.Dispose();

    private async Task<ProgramExit> KillAsync()
    {
        var reason = Exited.IsCompleted ? "exited" : "did not respond in time";

        // The guardian ends first, because it could otherwise start the program after the group was found empty.
        _process.Kill();
        await Exited;
        _group!.Kill();
        return new ProgramExit(ExitCode.Failed, $"was killed, because its guardian process {reason}");
    }

    private void Send(GuardianRequest request)
    {
        try
        {
            _process.StandardInput.WriteLine(request.ToLine());
        }
        catch (Exception error) when (error is IOException or ObjectDisposedException)
        {
            // The guardian has exited, or is about to.
        }
    }

    private void ReadResponses(Stream pipe)
    {
        using var responses = new StreamReader(pipe);
        while (responses.ReadLine() is { } line)
        {
            Interlocked.Exchange(ref _pendingRequests, 0);
            _ready.TrySetResult();
            switch (line.Split(' ', 3))
            {
                case [Guardian.Started, var id] when _term != GuardianRequest.TrialTerm:
                    _logger.ProgramStarted(_options.Election, _options.Command[0], id, _term);
                    break;
                case [Guardian.Exited, var code, var description]:
                    _exit!.TrySetResult(new ProgramExit(int.Parse(code, CultureInfo.InvariantCulture), description));
                    break;
            }
        }
    }

    private ProcessStartInfo Describe(string[] commandLine)
    {
        var start = new ProcessStartInfo(commandLine[0], commandLine[1..]) { RedirectStandardInput = true };
        if (OperatingSystem.IsWindows())
        {
            start.CreateNewProcessGroup = true;
        }

        foreach (var name in start.Environment.Keys.Where(ProgramEnvironment.IsPrivate).ToArray())
        {
            start.Environment.Remove(name);
        }

        start.Environment[ProgramEnvironment.Election] = _options.Election;
        start.Environment[ProgramEnvironment.Member] = _settings.Self;
        return start;
    }
}
