using System.Runtime.InteropServices;
using Failover.Diagnostics;
using Microsoft.Extensions.Logging;

namespace Failover.Hosting;

/// <summary>
/// Ends the process by the operating system's own call. An ordinary exit would first run handlers of the application, which may hang like
/// the service that is stuck, and <see cref="Environment.FailFast(string)"/> first writes to the standard error, which may be a full pipe
/// (docs/design/leases.md).
/// </summary>
internal sealed partial class ProcessTerminator(ILogger<ProcessTerminator> logger) : IProcessTerminator
{
    // As after Environment.FailFast: what a shell makes of SIGABRT, and on Windows COR_E_FAILFAST.
    private const int UnixExitCode = 134;
    private const uint WindowsExitCode = 0x80131623;
    private const nint ThisProcess = -1;

    /// <inheritdoc />
    public void Terminate(string message, TimeSpan lastWords)
    {
        // Both may block, and a logger may only queue: they get their time, whatever they do with it.
        InBackground(() => logger.Terminating(message));
        InBackground(() => Console.Error.WriteLine(message));
        using var never = new ManualResetEvent(initialState: false);
        never.WaitOne(lastWords);
        try
        {
            End();
        }
        catch (Exception error) when (error is DllNotFoundException or EntryPointNotFoundException)
        {
            Environment.FailFast(message);
        }
    }

    private static void InBackground(Action tell) =>
        new Thread(() => Try(tell)) { IsBackground = true, Name = "Failover last words" }.Start();

    private static void Try(Action tell)
    {
        try
        {
            tell();
        }
#pragma warning disable CA1031 // The process ends now in any case.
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
            // Not a signal: the first process of a container is immune to those that it sends to itself.
            ExitProcess(UnixExitCode);
        }
    }

    [LibraryImport("libc", EntryPoint = "_exit")]
    private static partial void ExitProcess(int code);

    [LibraryImport("kernel32")]
    [return: MarshalAs(UnmanagedType.Bool)]
    private static partial bool TerminateProcess(nint process, uint code);
}
