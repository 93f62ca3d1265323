using System.Runtime.InteropServices;

namespace Failover.Cli.Running;

/// <summary>The signal numbers that differ between Linux and macOS, and the calls that send and handle signals.</summary>
/// <param name="Stop">SIGSTOP.</param>
/// <param name="Continue">SIGCONT.</param>
/// <param name="Child">SIGCHLD.</param>
/// <param name="Forwarded">The signals that the wrapper passes to its program.</param>
internal sealed partial record UnixSignals(int Stop, int Continue, int Child, IReadOnlyList<int> Forwarded)
{
    public const int Kill = 9;
    public const int Terminate = 15;

    private const int NotPermitted = 1;
    private const nint DefaultHandler = 0;
    private const nint IgnoringHandler = 1;

    /// <summary>The space for a <c>struct sigaction</c>, in pointers. It begins with the handler.</summary>
    private const int ActionSize = 64;

    public static UnixSignals Current { get; } = Of(OperatingSystem.IsLinux() ? OSPlatform.Linux : OSPlatform.OSX);

    /// <summary>SIGUSR1 is not forwarded on macOS, where the runtime uses it to suspend its threads.</summary>
    public static UnixSignals Of(OSPlatform platform) => platform == OSPlatform.Linux
        ? new(Stop: 19, Continue: 18, Child: 17, Forwarded: [10, 12])
        : new(Stop: 17, Continue: 19, Child: 20, Forwarded: [31]);

    /// <summary>Sends a signal to a process, or to a group if the id is negative. Returns false if there is no such process.</summary>
    public static bool Send(int id, int signal) => SendSignal(id, signal) == 0 || Marshal.GetLastPInvokeError() == NotPermitted;

    /// <summary>Replaces the default action of the forwarded signals, which is to end the process. Windows has none of them.</summary>
    public static PosixSignalRegistration[] HandleForwarded(Action<int> handle) => OperatingSystem.IsWindows() ? [] :
    [
        .. Current.Forwarded.Select(signal => PosixSignalRegistration.Create((PosixSignal)signal, context =>
        {
            context.Cancel = true;
            handle(signal);
        })),
    ];

    /// <summary>
    /// Stops ignoring SIGCHLD, if the parent process did. Otherwise the system discards the exit codes of child processes, and .NET does
    /// not notice their exits. Call it before .NET initializes its signal handling.
    /// </summary>
    public static void RestoreChildSignal()
    {
        var action = new nint[ActionSize];
        if (SigAction(Current.Child, replacement: 0, action) == 0 && action[0] == IgnoringHandler)
        {
            _ = SetHandler(Current.Child, DefaultHandler);
        }
    }

    [LibraryImport("libc", EntryPoint = "kill", SetLastError = true)]
    private static partial int SendSignal(int id, int signal);

    [LibraryImport("libc", EntryPoint = "sigaction")]
    private static partial int SigAction(int signal, nint replacement, [Out] nint[] previous);

    [LibraryImport("libc", EntryPoint = "signal")]
    private static partial nint SetHandler(int signal, nint handler);
}
