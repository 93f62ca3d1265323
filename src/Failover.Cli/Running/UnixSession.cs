using System.Collections;
using System.ComponentModel;
using System.Diagnostics;
using System.Runtime.InteropServices;

namespace Failover.Cli.Running;

/// <summary>
/// The processes in a guardian's session, except the guardian. Unlike the program's process group, the session also contains descendants
/// that create their own groups, as <c>timeout</c> and shells with job control do. Thread-safe, except for starting a program.
/// </summary>
/// <param name="guardian">The guardian's process id, which is also the session id.</param>
/// <param name="listProcesses">Lists the system's processes. It may omit any of them, so a missing process has not always ended.</param>
internal sealed partial class UnixSession(int guardian, Func<IEnumerable<int>> listProcesses) : ProcessGroup
{
    private const int SetDumpable = 4;

    private readonly Lock _gate = new();
    private HashSet<int> _groups = [];
    private int _program;
    private int _hidden;
    private LastResort? _lastResort;

    public UnixSession(int guardian)
        : this(guardian, ListProcesses)
    {
    }

    public override bool IsEmpty => !Signal();

    /// <summary>Moves this process to a new session, which signals from the terminal and to the wrapper's group do not reach.</summary>
    /// <param name="hidden">A descriptor that the program must not inherit.</param>
    public static UnixSession Create(int hidden) => SetSid() < 0
        ? throw new Win32Exception()
        : new UnixSession(Environment.ProcessId) { _hidden = hidden, _lastResort = new LastResort(hidden) };

    /// <summary>
    /// Suspends a trial process until <see cref="Examine"/> has looked for it. On Linux it first becomes as hard to find as a program with
    /// file capabilities.
    /// </summary>
    public static void WaitToBeFound()
    {
        if (OperatingSystem.IsLinux())
        {
            _ = Prctl(SetDumpable, 0, 0, 0, 0);
        }

        UnixSignals.Send(Environment.ProcessId, UnixSignals.Current.Stop);
    }

    public override (int Id, Func<ProgramExit> Wait) Start(string[] command)
    {
        _lastResort!.Prepare();
        var variables = Environment.GetEnvironmentVariables().Cast<DictionaryEntry>().Select(entry => $"{entry.Key}={entry.Value}");
        var id = UnixProcess.Spawn(command, variables, _hidden);
        Track(id);
        return (id, () => UnixProcess.Wait(id));
    }

    public override IEnumerable<string> Examine(int trial)
    {
        UnixProcess.WaitUntilStopped(trial);
        var isFound = listProcesses().Contains(trial);
        UnixSignals.Send(trial, UnixSignals.Current.Continue);
        if (!isFound)
        {
            yield return "Some processes are hidden from this user, so a descendant that leaves the program's process group may outlive " +
                "the leadership. Mount /proc for this PID namespace without hidepid (with systemd: ProtectProc=default).";
        }

        if (_lastResort!.Problem is { } problem)
        {
            yield return $"{problem}, so the program keeps running if the wrapper and its guardian are both killed. Install a POSIX shell.";
        }
    }

    public override void Track(int program)
    {
        _lastResort?.Watch(program);
        lock (_gate)
        {
            (_program, _groups) = (program, program == 0 ? [] : [program]);
        }
    }

    public override bool Forward(int signal)
    {
        lock (_gate)
        {
            return IsMember(_program) && UnixSignals.Send(_program, signal);
        }
    }

    /// <summary>A stopped process handles SIGTERM only after it continues.</summary>
    public override void Terminate() => Signal(UnixSignals.Terminate, UnixSignals.Current.Continue);

    protected override bool KillRemaining() => Signal(UnixSignals.Kill);

    /// <summary>Signals whole groups, so that a hidden or just forked process is not missed. Returns false if all have ended.</summary>
    private bool Signal(params ReadOnlySpan<int> signals)
    {
        lock (_gate)
        {
            var groupsByEnded = listProcesses().Prepend(_program).Where(IsMember).ToLookup(HasEnded, GetPgid);
            var running = groupsByEnded[false].Where(group => group > 1).ToArray();
            _groups = [.. _groups.Where(Exists), .. running];
            foreach (var group in _groups)
            {
                foreach (var signal in signals)
                {
                    UnixSignals.Send(-group, signal);
                }
            }

            // A group that exists without a listed process, not even a zombie, consists of hidden ones.
            return running.Length > 0 || _groups.Except(groupsByEnded[true]).Any();
        }
    }

    /// <summary>On macOS, getsid fails for a zombie.</summary>
    private bool IsMember(int id) => id > 0 && id != guardian && GetSid(id) == guardian && !IsLastResort(GetPgid(id));

    /// <summary>The last resort's group has no leader, so a leader shows that its id has been reused.</summary>
    private bool IsLastResort(int group) => group == _lastResort?.Group && GetSid(group) < 0;

    /// <summary>Whether a known group still exists. A leader in another session shows that its id has been reused.</summary>
    private bool Exists(int group)
    {
        if (!UnixSignals.Send(-group, 0))
        {
            return false;
        }

        var session = GetSid(group);
        return session < 0 || session == guardian;
    }

    private static IEnumerable<int> ListProcesses()
    {
        if (!OperatingSystem.IsLinux())
        {
            return Process.GetProcesses().Select(process => process.Id);
        }

        // The ids in another PID namespace's /proc mean nothing here.
        return new FileInfo("/proc/self").LinkTarget == $"{Environment.ProcessId}"
            ? Directory.EnumerateDirectories("/proc").Select(path => int.TryParse(Path.GetFileName(path.AsSpan()), out var id) ? id : 0)
            : [];
    }

    /// <summary>Whether a process is gone or a zombie. Zombies stay indefinitely in a container without an init process.</summary>
    private static bool HasEnded(int id)
    {
        if (!OperatingSystem.IsLinux())
        {
            return false;
        }

        try
        {
            // A process is also shown as a zombie if only its main thread has exited.
            var status = File.ReadAllText($"/proc/{id}/status");
            return status.Contains("\nState:\tZ", StringComparison.Ordinal) && status.Contains("\nThreads:\t1\n", StringComparison.Ordinal);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return GetSid(id) < 0;
        }
    }

    [LibraryImport("libc", EntryPoint = "setsid", SetLastError = true)]
    private static partial int SetSid();

    [LibraryImport("libc", EntryPoint = "getsid")]
    private static partial int GetSid(int id);

    [LibraryImport("libc", EntryPoint = "getpgid")]
    private static partial int GetPgid(int id);

    // Variadic, which is safe because Linux, unlike macOS on Arm64, passes such arguments like fixed ones.
    [LibraryImport("libc", EntryPoint = "prctl")]
    private static partial int Prctl(int option, nuint second, nuint third, nuint fourth, nuint fifth);
}
