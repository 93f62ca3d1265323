using System.Diagnostics;
using System.Runtime.InteropServices;

namespace TaskDispatch.Records;

/// <summary>
/// The time since boot. This monotonic clock is shared by all processes on a machine, and on Linux (CLOCK_BOOTTIME) it keeps running during
/// suspend. Values from different machines are not comparable.
/// </summary>
/// <remarks>
/// Other platforms use the <see cref="Stopwatch"/> counter, which is also machine-wide on Windows and macOS. It may stop during suspend,
/// which does not affect comparisons between processes on one machine.
/// </remarks>
public static partial class BootClock
{
    private const int ClockBootTime = 7;
    private const long NanosecondsPerSecond = 1_000_000_000;

    /// <summary>Nanoseconds since the machine started.</summary>
    public static long NowNanoseconds => OperatingSystem.IsLinux() ? ReadLinux() : ReadStopwatch();

    private static long ReadLinux()
    {
        if (ClockGetTime(ClockBootTime, out var time) != 0)
        {
            throw new InvalidOperationException($"clock_gettime(CLOCK_BOOTTIME) failed with error {Marshal.GetLastPInvokeError()}.");
        }

        return (time.Seconds * NanosecondsPerSecond) + time.Nanoseconds;
    }

    private static long ReadStopwatch() => (long)((Int128)Stopwatch.GetTimestamp() * NanosecondsPerSecond / Stopwatch.Frequency);

    [LibraryImport("libc", EntryPoint = "clock_gettime", SetLastError = true)]
    private static partial int ClockGetTime(int clock, out TimeSpec time);

    // Both fields have the width of a machine word on every 64-bit Linux.
    [StructLayout(LayoutKind.Sequential)]
    private struct TimeSpec
    {
        public nint Seconds;
        public nint Nanoseconds;
    }
}
