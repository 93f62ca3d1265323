using System.ComponentModel;
using System.Diagnostics;
using System.Runtime.InteropServices;

namespace Failover.Cli.Running;

/// <summary>
/// The processes in a guardian's session, except the guardian. Unlike the program's process group, the session also contains descendants
/// that create their own groups, as <c>timeout</c> and shells with job control do.
/// </summary>
/// <param name="guardian">The guardian's process id, which is also the session id.</param>
/// <param name="hidden">A descriptor of the guardian that the program must not inherit.</param>
internal sealed partial class UnixSession(int guardian, SafeHandle? hidden = null) : ProcessGroup
{
    private const int SigKill = 9;
    private const int SigTerm = 15;
    private static readonly int SigCont = OperatingSystem.IsLinux() ? 18 : 19;

    public override bool IsEmpty => !FindProcesses().Any();

    /// <summary>Moves this process to a new session, which signals from the terminal and to the wrapper's group do not reach.</summary>
    public static UnixSession Create(SafeHandle hidden) =>
        SetSid() < 0 ? throw new Win32Exception() : new UnixSession(Environment.ProcessId, hidden);

    public override (int Id, Func<ProgramExit> Wait) Start(string[] command)
    {
        var id = UnixProcess.Spawn(command, (int)hidden!.DangerousGetHandle());
        return (id, () => UnixProcess.Wait(id));
    }

    /// <summary>A stopped process handles SIGTERM only after it continues.</summary>
    public override void Terminate() => Signal(SigTerm, SigCont);

    protected override bool KillRemaining() => Signal(SigKill);

    /// <summary>Signals whole groups, so that a process that is just being forked is not missed.</summary>
    private bool Signal(params ReadOnlySpan<int> signals)
    {
        var groups = FindProcesses().Select(GetPgid).Where(group => group > 1).ToHashSet();
        foreach (var group in groups)
        {
            foreach (var signal in signals)
            {
                _ = Kill(-group, signal);
            }
        }

        return groups.Count > 0;
    }

    private IEnumerable<int> FindProcesses()
    {
        var all = OperatingSystem.IsLinux()
            ? Directory.EnumerateDirectories("/proc").Select(path => int.TryParse(Path.GetFileName(path.AsSpan()), out var id) ? id : 0)
            : Process.GetProcesses().Select(process => process.Id);

        // On macOS, getsid fails for a zombie.
        return all.Where(id => id > 0 && id != guardian && GetSid(id) == guardian && !(OperatingSystem.IsLinux() && HasEnded(id)));
    }

    /// <summary>Whether a process is gone or a zombie. Zombies stay indefinitely in a container without an init process.</summary>
    private static bool HasEnded(int id)
    {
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

    [LibraryImport("libc", EntryPoint = "kill")]
    private static partial int Kill(int id, int signal);
}
