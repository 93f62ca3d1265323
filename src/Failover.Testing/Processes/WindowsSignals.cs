using System.ComponentModel;
using System.Diagnostics;
using System.Runtime.InteropServices;
using System.Runtime.Versioning;
using Microsoft.Win32.SafeHandles;

namespace Failover.Testing;

/// <summary>Applies the Windows equivalent of a signal to a child process. Not thread-safe.</summary>
/// <remarks>
/// Windows has no documented call that suspends a whole process. The two used here are those of debuggers and Resource Monitor.
/// </remarks>
[SupportedOSPlatform("windows")]
internal sealed partial class WindowsSignals(Process process, string? stopLine)
{
    private const uint CtrlBreakEvent = 1;

    /// <summary><c>STATUS_PROCESS_IS_TERMINATING</c>.</summary>
    private const int IsTerminating = unchecked((int)0xC000010A);

    private bool _isSuspended;
    private bool _isKilled;

    public void Send(ProcessSignal signal)
    {
        // Termination is asynchronous, and calls on a process fail while it is in progress.
        if (_isKilled)
        {
            return;
        }

        switch (signal)
        {
            case ProcessSignal.Kill:
                process.Kill();
                _isKilled = true;
                break;
            case ProcessSignal.Terminate:
                RequestStop();
                break;
            case ProcessSignal.Stop or ProcessSignal.Continue:
                SetSuspended(signal == ProcessSignal.Stop);
                break;
            default:
                throw new ArgumentOutOfRangeException(nameof(signal), signal, "Windows has no equivalent of this signal.");
        }
    }

    private void SetSuspended(bool isSuspended)
    {
        // Windows counts suspensions, whereas one SIGCONT undoes any number of SIGSTOPs.
        if (isSuspended == _isSuspended)
        {
            return;
        }

        var status = isSuspended ? NtSuspendProcess(process.SafeHandle) : NtResumeProcess(process.SafeHandle);
        if (status is < 0 and not IsTerminating && !process.HasExited)
        {
            throw new InvalidOperationException(
                $"Cannot {(isSuspended ? "suspend" : "resume")} process {process.Id}: status 0x{status:X8}.");
        }

        _isSuspended = isSuspended;
    }

    private void RequestStop()
    {
        if (stopLine is not null)
        {
            try
            {
                process.StandardInput.WriteLine(stopLine);
            }
            catch (IOException)
            {
                // The process has just exited.
            }
        }
        else if (!GenerateConsoleCtrlEvent(CtrlBreakEvent, (uint)process.Id))
        {
            // Read the error code before the next system call replaces it.
            var error = new Win32Exception();
            if (process.HasExited)
            {
                return;
            }

            throw new InvalidOperationException(
                $"Cannot send Ctrl+Break to process {process.Id}: {error.Message} Run this program in a console, or set " +
                $"{nameof(ProcessSurroundings)}.{nameof(ProcessSurroundings.WindowsStopLine)}.",
                error);
        }
    }

    [LibraryImport("ntdll")]
    private static partial int NtSuspendProcess(SafeProcessHandle process);

    [LibraryImport("ntdll")]
    private static partial int NtResumeProcess(SafeProcessHandle process);

    [LibraryImport("kernel32", SetLastError = true)]
    [return: MarshalAs(UnmanagedType.Bool)]
    private static partial bool GenerateConsoleCtrlEvent(uint controlEvent, uint processGroup);
}
