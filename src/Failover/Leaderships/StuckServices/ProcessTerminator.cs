using System.Runtime.InteropServices;
using Failover.Diagnostics;
using Microsoft.Extensions.Logging;

namespace Failover.Leaderships;

/// <summary>
/// Terminates the process with a direct system call. A normal exit would run application handlers, which may hang like the stuck service.
/// <see cref="Environment.FailFast(string)"/> first writes to stderr, which may be a full pipe (docs/design/leases.md).
/// </summary>
internal sealed partial class ProcessTerminator(GuardedLoggerFactory loggers) : IProcessTerminator
{
    // The same exit codes as Environment.FailFast: 128 + SIGABRT on Unix, and COR_E_FAILFAST on Windows.
    private const int UnixExitCode = 134;
    private const uint WindowsExitCode = 0x80131623;
    private const nint ThisProcess = -1;

    private readonly ILogger _logger = loggers.CreateLogger(LogCategories.ProcessTerminator);

    /// <inheritdoc />
    public void Terminate(string message, TimeSpan flushTimeout)
    {
        // Both writes may block, and a logger may only enqueue the message, so run them in the background and wait a fixed time.
        InBackground(() => _logger.Terminating(LogText.Of(message)));
        InBackground(() => Console.Error.WriteLine(message));
#pragma warning disable RS0030 // There is nothing to wait for, and a wait handle may be unavailable.
        Thread.Sleep(flushTimeout);
#pragma warning restore RS0030
        try
        {
            End();
        }
        catch (Exception error) when (error is DllNotFoundException or EntryPointNotFoundException)
        {
            Environment.FailFast(message);
        }
    }

    /// <summary>If no thread can be started, the process terminates without the message.</summary>
    private static void InBackground(Action write) =>
        Try(() => new Thread(() => Try(write)) { IsBackground = true, Name = "Failover termination log" }.Start());

    private static void Try(Action action)
    {
        try
        {
            action();
        }
#pragma warning disable CA1031 // The process is about to terminate anyway.
        catch (Exception)
#pragma warning restore CA1031
        {
        }
    }

    private static void End()
    {
        if (OperatingSystem.IsWindows())
        {
            _ = TerminateProcess(ThisProcess, WindowsExitCode);
        }
        else
        {
            // Not a signal, because PID 1 in a container ignores signals that it sends to itself.
            ExitProcess(UnixExitCode);
        }
    }

    [LibraryImport("libc", EntryPoint = "_exit")]
    private static partial void ExitProcess(int code);

    [LibraryImport("kernel32")]
    [return: MarshalAs(UnmanagedType.Bool)]
    private static partial bool TerminateProcess(nint process, uint code);
}
