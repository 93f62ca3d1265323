using System.Runtime.InteropServices;

namespace Failover.Testing;

/// <summary>Sends signals to a child process on Linux or macOS. Not thread-safe.</summary>
internal sealed partial class UnixSignals(int process)
{
    // P_PID and WNOHANG are the same on both platforms, and siginfo_t has at most 128 bytes.
    private const int ByProcessId = 1;
    private const int NoHang = 1;
    private const int SignalInfoBytes = 128;

    private static readonly OSPlatform Current = OperatingSystem.IsLinux() ? OSPlatform.Linux : OSPlatform.OSX;
    private static readonly TimeSpan StopTimeout = TimeSpan.FromSeconds(1);

    private bool _isStopped;

    /// <summary>Returns a platform's number for a signal. Values that the enum does not define are passed through.</summary>
    public static int NumberOf(ProcessSignal signal, OSPlatform platform) => signal switch
    {
        ProcessSignal.Stop when platform == OSPlatform.OSX => 17,
        ProcessSignal.Continue when platform == OSPlatform.OSX => 19,
        _ => (int)signal,
    };

    /// <summary>Returns a platform's value of <c>WSTOPPED</c>.</summary>
    public static int WaitForStopOption(OSPlatform platform) => platform == OSPlatform.OSX ? 8 : 2;

    /// <summary>Consumes the notification that the process has stopped. Returns false if there is none. Never reaps the process.</summary>
    public bool TryConsumeStop()
    {
        // The first field is si_signo, which stays zero if there is no notification.
        Span<int> info = stackalloc int[SignalInfoBytes / sizeof(int)];
        info.Clear();
        return WaitId(ByProcessId, process, info, WaitForStopOption(Current) | NoHang) == 0 && info[0] != 0;
    }

    public void Send(ProcessSignal signal)
    {
        // Fails only if the process has just exited, which is harmless.
        var isSent = Kill(process, NumberOf(signal, Current)) == 0;
        if (isSent && signal == ProcessSignal.Stop && !_isStopped && OperatingSystem.IsMacOS())
        {
            // macOS reports a stopped child to a caller that waits only for exits. When another child exits, .NET would spin on that report
            // and block Process.Start until this one resumes (https://github.com/dotnet/runtime/issues/131944).
            _ = SpinWait.SpinUntil(TryConsumeStop, StopTimeout);
        }

        _isStopped = signal == ProcessSignal.Stop || (_isStopped && signal != ProcessSignal.Continue);
    }

    [LibraryImport("libc", EntryPoint = "kill")]
    private static partial int Kill(int process, int signal);

    [LibraryImport("libc", EntryPoint = "waitid")]
    private static partial int WaitId(int kind, int id, Span<int> info, int options);
}
