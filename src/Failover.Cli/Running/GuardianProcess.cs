using System.Diagnostics;
using System.Globalization;
using System.IO.Pipes;
using Failover.Leases;
using Failover.Sessions;
using Microsoft.Extensions.Logging;

namespace Failover.Cli.Running;

/// <summary>The wrapper's side of one <see cref="Guardian"/>. If the guardian dies or freezes, it kills the program itself.</summary>
internal sealed class GuardianProcess : IDisposable
{
    private static readonly TimeProvider Clock = BootTimeProvider.Instance;
    private static readonly TimeSpan StartTimeout = TimeSpan.FromMinutes(1);

    /// <summary>How long to wait for a dead guardian's last responses. Another process may have inherited its end of the pipe.</summary>
    private static readonly TimeSpan DrainTimeout = TimeSpan.FromSeconds(1);

    /// <summary>Bounds the requests that a frozen guardian leaves unread, so that they never fill the pipe.</summary>
    private static readonly TimeSpan MaxCheckInterval = TimeSpan.FromSeconds(2);

    private readonly RunOptions _options;
    private readonly Timing _timing;
    private readonly ILogger _logger;
    private readonly Process _process;
    private readonly TimeSpan _checkInterval;
    private readonly TaskCompletionSource _ready = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource _drained = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private volatile TaskCompletionSource<ProgramExit>? _exit;
    private volatile ProcessGroup? _group;
    private volatile TaskCompletionSource _stopping = new();
    private long _run;
    private long _term;
    private long _silentTicks;

    /// <summary>Completes when the process id of the latest run is known, or that run has ended without one.</summary>
    private volatile TaskCompletionSource _startSettled = new();

    /// <summary>Held while deadlines are computed and sent, so that older ones never overtake newer ones.</summary>
    private readonly Lock _sendGate = new();

    /// <summary>The source of the active run's deadlines, or null between runs. Guarded by <see cref="_sendGate"/>.</summary>
    private Func<bool, Deadlines>? _findDeadlines;

    /// <summary>Starts a guardian. Call <see cref="PrepareAsync"/> next.</summary>
    public GuardianProcess(RunOptions options, Timing timing, string member, ILogger logger)
    {
        (_options, _timing, _logger) = (options, timing, logger);
        _checkInterval = Min(timing.Lease / 4, MaxCheckInterval);
        var pipe = new AnonymousPipeServerStream(PipeDirection.In, HandleInheritability.Inheritable);
        try
        {
            _process = Process.Start(Describe([.. options.GuardianCommand, pipe.GetClientHandleAsString(), .. options.Command], member))!;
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

    private bool IsStopping => _stopping.Task.IsCompleted;

    /// <summary>Waits for the guardian's startup and makes a trial run, which checks the environment and warms up the JIT.</summary>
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
        var exit = await RunAsync(GuardianRequest.TrialTerm, _ => new Deadlines(end, end), cancellationToken);
        if (exit.Code != 0 || Exited.IsCompleted)
        {
            throw new IOException($"Its trial process {exit.Description}.");
        }
    }

    /// <summary>Runs the program, and returns when its whole group has ended. Only one run may be active.</summary>
    /// <param name="term">The term of the leadership.</param>
    /// <param name="findDeadlines">Returns the current deadlines, given whether the program is stopping. Calls never overlap.</param>
    /// <param name="changed">Causes an immediate call of <paramref name="findDeadlines"/>. It does not cancel the run.</param>
    public async Task<ProgramExit> RunAsync(long term, Func<bool, Deadlines> findDeadlines, CancellationToken changed)
    {
        var exit = _exit = new(TaskCreationOptions.RunContinuationsAsynchronously);
        lock (_sendGate)
        {
            _run++;
            _term = term;
            _startSettled = new();
            _stopping = new(TaskCreationOptions.RunContinuationsAsynchronously);
            _findDeadlines = findDeadlines;
        }

        try
        {
            await SuperviseAsync(Task.WhenAny(exit.Task, Exited), changed);
        }
        finally
        {
            lock (_sendGate)
            {
                _findDeadlines = null;
            }

            _startSettled.TrySetResult();
        }

        return exit.Task.IsCompleted ? await exit.Task : await KillAsync();
    }

    /// <summary>Sends the active run's current deadlines, on the calling thread. Call it after each renewal of the lease.</summary>
    public void UpdateDeadlines()
    {
        // A guardian that has missed a check may be frozen, and a write to its full pipe would block.
        if (Interlocked.Read(ref _silentTicks) > _checkInterval.Ticks)
        {
            return;
        }

        lock (_sendGate)
        {
            if (_findDeadlines is not null)
            {
                Send(new GuardianRequest(_run, _term, _findDeadlines(IsStopping), NeedsResponse: false));
            }
        }
    }

    /// <summary>Sends a signal to the program. Returns false if it is not running.</summary>
    public async Task<bool> ForwardAsync(int signal)
    {
        // The program can already be running before the guardian's response with its process id has been read.
        await _startSettled.Task;
        return _term != GuardianRequest.TrialTerm && _group!.Forward(signal);
    }

    /// <summary>Closes the guardian's input, which makes it kill any remaining processes and exit.</summary>
    public void Dispose() => _process.StandardInput.BaseStream.Dispose();

    private static TimeSpan Min(TimeSpan first, TimeSpan second) => first < second ? first : second;

    /// <summary>Checks the guardian periodically. Returns when the run has ended, or the guardian is silent or overdue.</summary>
    private async Task SuperviseAsync(Task ended, CancellationToken changed)
    {
        // No lease depends on a trial run, during which a busy machine may still be JIT-compiling the guardian.
        var maxSilence = _term == GuardianRequest.TrialTerm ? StartTimeout : _timing.Lease;
        while (!ended.IsCompleted)
        {
            // Each of these makes the deadlines earlier, once. They are read before the deadlines, so that no change is missed.
            var wake = changed.IsCancellationRequested ? CancellationToken.None : changed;
            var stoppingOrEnded = IsStopping ? ended : _stopping.Task;

            TimeSpan delay;
            lock (_sendGate)
            {
                var deadlines = _findDeadlines!(IsStopping);
                var untilOverdue = Clock.GetElapsedTime(Clock.GetTimestamp(), deadlines.KillAt) + (_timing.SafetyMargin / 4);
                delay = Min(untilOverdue, _checkInterval);

                // Silence is the sum of the planned delays, so that a pause of this process is not blamed on the guardian.
                var silentTicks = Interlocked.Add(ref _silentTicks, Math.Max(0, delay.Ticks));
                Send(new GuardianRequest(_run, _term, deadlines, NeedsResponse: true));
                if (untilOverdue <= TimeSpan.Zero || silentTicks > maxSilence.Ticks)
                {
                    return;
                }
            }

            await Task.WhenAny(ended, stoppingOrEnded, Task.Delay(delay, Clock, wake));
        }
    }

    private async Task<ProgramExit> KillAsync()
    {
        var reason = Exited.IsCompleted ? "exited" : "did not respond in time";

        // The guardian ends first, because it could otherwise start the program after the group was found empty.
        _process.Kill();
        await Exited;
        _group!.Kill();

        // A hidden program is found only by its id, which may not have been read yet.
        await _drained.Task.WaitAsync(DrainTimeout, Clock).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _group.Kill();
        _group.Track(0);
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
            Interlocked.Exchange(ref _silentTicks, 0);
            _ready.TrySetResult();
            switch (line.Split(' ', 3))
            {
                case [Guardian.Started, var id] when _term != GuardianRequest.TrialTerm:
                    _group!.Track(int.Parse(id, CultureInfo.InvariantCulture));
                    _logger.ProgramStarted(_options.Election, _options.Command[0], id, _term);
                    _startSettled.TrySetResult();
                    break;
                case [Guardian.Limited, var first, var rest]:
                    _logger.EnvironmentLimited($"{first} {rest}");
                    break;
                case [Guardian.Stopping]:
                    _stopping.TrySetResult();
                    break;
                case [Guardian.Exited, var code, var description]:
                    _group!.Track(0);
                    _exit!.TrySetResult(new(int.Parse(code, CultureInfo.InvariantCulture), description) { WasStopped = IsStopping });
                    break;
            }
        }

        _drained.SetResult();
    }

    private ProcessStartInfo Describe(string[] commandLine, string member)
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
        start.Environment[ProgramEnvironment.Member] = member;
        return start;
    }
}
