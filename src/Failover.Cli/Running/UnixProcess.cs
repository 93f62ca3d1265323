using System.ComponentModel;
using System.Runtime.InteropServices;

namespace Failover.Cli.Running;

/// <summary>Starts a process in a new process group, which <see cref="System.Diagnostics.Process"/> cannot do on Unix.</summary>
internal static unsafe partial class UnixProcess
{
    // POSIX_SPAWN_SETPGROUP, POSIX_SPAWN_SETSIGDEF and POSIX_SPAWN_SETSIGMASK, which have the same values on Linux and macOS.
    private const short Flags = 0x02 | 0x04 | 0x08;
    private const int Interrupted = 4;

    // WUNTRACED, and the signal bits of a status. They are also the same on both platforms.
    private const int Untraced = 2;
    private const int SignalBits = 0x7F;

    /// <summary>The space for an opaque C type, in longs. The largest, glibc's <c>posix_spawnattr_t</c>, has 336 bytes.</summary>
    private const int OpaqueSize = 128;

    /// <summary>Starts a program with default signal handling, although .NET ignores SIGPIPE.</summary>
    /// <param name="command">The program's full path, followed by its arguments.</param>
    /// <param name="variables">Its whole environment, as <c>NAME=value</c>.</param>
    /// <param name="hidden">A descriptor to close in the new process.</param>
    /// <param name="input">The descriptor of its standard input, or null for /dev/null.</param>
    /// <exception cref="Win32Exception">The program cannot be started.</exception>
    public static int Spawn(string[] command, IEnumerable<string> variables, int hidden, int? input = null)
    {
        var actions = stackalloc long[OpaqueSize];
        var attributes = stackalloc long[OpaqueSize];
        var signals = stackalloc long[OpaqueSize];
        Check(InitActions(actions));
        Check(InitAttributes(attributes));
        try
        {
            Check(input is { } source ? AddDuplicate(actions, source, 0) : AddOpen(actions, 0, "/dev/null", flags: 0, mode: 0));
            Check(AddClose(actions, hidden));
            Check(SetFlags(attributes, Flags));
            Check(EmptySet(signals));
            Check(SetSignalMask(attributes, signals));
            Check(FillSet(signals));
            Check(SetDefaultSignals(attributes, signals));
            Check(Spawn(out var id, command[0], actions, attributes, [.. command, null], [.. variables, null]));
            return id;
        }
        finally
        {
            _ = DestroyActions(actions);
            _ = DestroyAttributes(attributes);
        }
    }

    /// <summary>Blocks until a child process exits.</summary>
    public static ProgramExit Wait(int id) => WaitFor(id, options: 0) switch
    {
        null => new ProgramExit(ExitCode.Failed, "exited with an unknown code"),
        int status when (status & SignalBits) != 0 => ProgramExit.BySignal(status & SignalBits),
        int status => ProgramExit.WithCode((status >> 8) & 0xFF),
    };

    /// <summary>Blocks until a child process has been suspended.</summary>
    /// <exception cref="Win32Exception">It has ended instead.</exception>
    public static void WaitUntilStopped(int id)
    {
        if ((WaitFor(id, Untraced) & SignalBits) != SignalBits)
        {
            throw new Win32Exception("it ended immediately");
        }
    }

    private static int? WaitFor(int id, int options)
    {
        int status;
        while (WaitPid(id, out status, options) < 0)
        {
            if (Marshal.GetLastPInvokeError() != Interrupted)
            {
                return null;
            }
        }

        return status;
    }

    private static void Check(int error)
    {
        if (error != 0)
        {
            throw new Win32Exception(error);
        }
    }

    [LibraryImport("libc", EntryPoint = "posix_spawn", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int Spawn(out int id, string path, void* actions, void* attributes, string?[] arguments, string?[] variables);

    [LibraryImport("libc", EntryPoint = "posix_spawn_file_actions_init")]
    private static partial int InitActions(void* actions);

    [LibraryImport("libc", EntryPoint = "posix_spawn_file_actions_addopen", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int AddOpen(void* actions, int descriptor, string path, int flags, int mode);

    [LibraryImport("libc", EntryPoint = "posix_spawn_file_actions_adddup2")]
    private static partial int AddDuplicate(void* actions, int source, int target);

    [LibraryImport("libc", EntryPoint = "posix_spawn_file_actions_addclose")]
    private static partial int AddClose(void* actions, int descriptor);

    [LibraryImport("libc", EntryPoint = "posix_spawn_file_actions_destroy")]
    private static partial int DestroyActions(void* actions);

    [LibraryImport("libc", EntryPoint = "posix_spawnattr_init")]
    private static partial int InitAttributes(void* attributes);

    [LibraryImport("libc", EntryPoint = "posix_spawnattr_setflags")]
    private static partial int SetFlags(void* attributes, short flags);

    [LibraryImport("libc", EntryPoint = "posix_spawnattr_setsigmask")]
    private static partial int SetSignalMask(void* attributes, void* signals);

    [LibraryImport("libc", EntryPoint = "posix_spawnattr_setsigdefault")]
    private static partial int SetDefaultSignals(void* attributes, void* signals);

    [LibraryImport("libc", EntryPoint = "posix_spawnattr_destroy")]
    private static partial int DestroyAttributes(void* attributes);

    [LibraryImport("libc", EntryPoint = "sigemptyset")]
    private static partial int EmptySet(void* signals);

    [LibraryImport("libc", EntryPoint = "sigfillset")]
    private static partial int FillSet(void* signals);

    [LibraryImport("libc", EntryPoint = "waitpid", SetLastError = true)]
    private static partial int WaitPid(int id, out int status, int options);
}
