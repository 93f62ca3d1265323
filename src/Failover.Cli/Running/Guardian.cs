using System.ComponentModel;
using System.Globalization;
using System.IO.Pipes;
using System.Runtime.InteropServices;
using Failover.Leases;

namespace Failover.Cli.Running;

/// <summary>
/// The process that starts the program, and ends it in time even if the wrapper is frozen or killed (docs/design/guardian.md). It reads
/// <see cref="GuardianRequest"/> lines from standard input, and writes its responses to a pipe. It never logs, because that could block.
/// </summary>
internal sealed class Guardian(ProcessGroup group, string[] command, TextWriter responses, AutoResetEvent changed)
{
    /// <summary>The hidden command, which is followed by the pipe's handle and the program's command line.</summary>
    public const string Command = "run-guardian";

    /// <summary>The response at startup, and to each request that needs one.</summary>
    public const string Alive = "alive";

    /// <summary>The response that carries the program's process id.</summary>
    public const string Started = "started";

    /// <summary>The response that carries a limitation of the environment, which the trial run has found.</summary>
    public const string Limited = "limited";

    /// <summary>The response when a run reaches <see cref="Deadlines.StopAt"/>. Later deadlines do not undo the stop.</summary>
    public const string Stopping = "stopping";

    /// <summary>The response that carries a <see cref="ProgramExit"/>, after the whole group has ended.</summary>
    public const string Exited = "exited";

    /// <summary>The only argument of a trial process.</summary>
    private const string Trial = "trial";

    /// <summary>
    /// Waits do not count system sleep, which the lease clock does. After a sleep, the wrapper normally reports the expiry sooner.
    /// </summary>
    private const int MaxWaitMs = 1000;

    /// <summary>How often to check for processes that finish after the program itself, because no event signals their exit.</summary>
    private const int PollMs = 5;

    private static readonly TimeProvider Clock = BootTimeProvider.Instance;

    private volatile GuardianRequest _request = new(0, 0, default, NeedsResponse: false);
    private volatile ProgramExit? _exit;
    private volatile bool _isWrapperGone;

    /// <summary>The command line that starts a guardian, from a native executable as well as from <c>dotnet Failover.Cli.dll</c>.</summary>
    public static string[] CommandLine => Path.GetFileNameWithoutExtension(Environment.ProcessPath) == "dotnet"
        ? [Environment.ProcessPath!, Environment.GetCommandLineArgs()[0], Command]
        : [Environment.ProcessPath!, Command];

    /// <summary>The entry point of the guardian, and of its trial process.</summary>
    public static int Run(string[] arguments)
    {
        if (arguments is [Trial] && !OperatingSystem.IsWindows())
        {
            UnixSession.WaitToBeFound();
        }

        if (arguments is not [var handle, _, ..])
        {
            return ExitCode.Done;
        }

        // A service manager may signal all of its processes, but the guardian must outlive the program.
        PosixSignal[] signals = [PosixSignal.SIGTERM, PosixSignal.SIGINT, PosixSignal.SIGHUP, PosixSignal.SIGQUIT];
        PosixSignalRegistration[] ignored =
        [
            .. signals.Select(signal => PosixSignalRegistration.Create(signal, context => context.Cancel = true)),
            .. UnixSignals.HandleForwarded(_ => { }),
        ];

        // Background threads use the pipe and the event until the process exits, so they are not disposed of.
        var pipe = new AnonymousPipeClientStream(PipeDirection.Out, handle);
        ProcessGroup group = OperatingSystem.IsWindows()
            ? WindowsJob.OfThisProcess()
            : UnixSession.Create((int)pipe.SafePipeHandle.DangerousGetHandle());
        var responses = TextWriter.Synchronized(new StreamWriter(pipe) { AutoFlush = true });
        new Guardian(group, arguments[1..], responses, new AutoResetEvent(initialState: false)).Serve();
        GC.KeepAlive(ignored);
        return ExitCode.Done;
    }

    private void Serve()
    {
        Respond(Alive);
        InBackground(ReadRequests);
        long run = 0;
        while (!_isWrapperGone)
        {
            var request = _request;
            if (request.Run == run)
            {
                changed.WaitOne();
                continue;
            }

            run = request.Run;
            var exit = RunProgram(request.Term);
            group.Track(0);
            Respond($"{Exited} {exit.Code} {exit.Description}");
        }
    }

    private void ReadRequests()
    {
        using var requests = new StreamReader(Console.OpenStandardInput());
        while (requests.ReadLine() is { } line)
        {
            var previous = _request;
            var request = GuardianRequest.Parse(line);
            _request = request;

            // Later deadlines need no wake-up, because the main thread reads them again before it acts.
            if (request.Run != previous.Run || request.Deadlines.IsAnyEarlierThan(previous.Deadlines))
            {
                changed.Set();
            }

            if (request.NeedsResponse)
            {
                Respond(Alive);
            }
        }

        _isWrapperGone = true;
    }

    private ProgramExit RunProgram(long term)
    {
        Environment.SetEnvironmentVariable(ProgramEnvironment.Term, term.ToString(CultureInfo.InvariantCulture));
        if (Clock.GetTimestamp() >= _request.Deadlines.StopAt)
        {
            Respond(Stopping);
            return ProgramExit.NotStarted("the leadership was ending");
        }

        try
        {
            var isTrial = term == GuardianRequest.TrialTerm;
            var (id, wait) = group.Start(isTrial ? [.. CommandLine, Trial] : command);
            Respond($"{Started} {id}");
            if (isTrial)
            {
                foreach (var limitation in group.Examine(id))
                {
                    Respond($"{Limited} {limitation}");
                }
            }

            _exit = null;
            InBackground(() => _exit = wait());
        }
        catch (Win32Exception error)
        {
            return ProgramExit.NotStarted(error.Message);
        }

        var isOverdue = WaitForEnd();
        group.Kill();
        while (_exit is null)
        {
            changed.WaitOne();
        }

        return isOverdue ? _exit with { Description = "did not stop in time, and was killed" } : _exit;
    }

    /// <summary>Waits until the group must be killed, and sends SIGTERM when it is due. Returns true if the deadline expired.</summary>
    private bool WaitForEnd()
    {
        var isStopping = false;

        // A shell dies of SIGTERM immediately, but its children still get their grace period.
        while (!_isWrapperGone && ((isStopping && !group.IsEmpty) || _exit is null))
        {
            var now = Clock.GetTimestamp();
            var (stopAt, killAt) = _request.Deadlines;
            if (now >= killAt)
            {
                return true;
            }

            if (!isStopping && now >= stopAt)
            {
                isStopping = true;
                group.Terminate();
                Respond(Stopping);
            }

            var remaining = Clock.GetElapsedTime(now, isStopping ? killAt : stopAt);
            changed.WaitOne((int)Math.Min(Math.Ceiling(remaining.TotalMilliseconds), _exit is null ? MaxWaitMs : PollMs));
        }

        return false;
    }

    private void Respond(string line)
    {
        try
        {
            responses.WriteLine(line);
        }
        catch (IOException)
        {
            // The wrapper is gone, which the end of standard input shows as well.
        }
    }

    private void InBackground(Action work) => new Thread(() =>
    {
        work();
        changed.Set();
    })
    { IsBackground = true }.Start();
}
