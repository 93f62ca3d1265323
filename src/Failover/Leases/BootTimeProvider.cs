using System.Runtime.InteropServices;

namespace Failover.Leases;

/// <summary>
/// A system clock whose timestamps include time spent suspended, so that a lease expires while the machine sleeps. Thread-safe.
/// </summary>
/// <remarks>
/// <para>Uses <c>CLOCK_BOOTTIME</c> on Linux and <see cref="TimeProvider.System"/> elsewhere. The latter includes sleep on Windows (the
/// performance counter does), but not on macOS.</para>
/// <para>No clock in a virtual machine counts time during which the hypervisor pauses it. After resuming, the process treats its lease as
/// valid for the time that it had left, as does a Mac after waking. In these cases only the fencing token and
/// <see cref="ILeaderElection.ConfirmAsync"/> provide protection.</para>
/// </remarks>
internal sealed partial class BootTimeProvider : TimeProvider
{
    private const int ClockBootTime = 7;
    private const long NanosecondsPerSecond = 1_000_000_000;

    private readonly bool _hasBootTime = OperatingSystem.IsLinux() && TryReadBootTime(out _);

    private BootTimeProvider()
    {
    }

    public static BootTimeProvider Instance { get; } = new();

    /// <inheritdoc />
    public override long TimestampFrequency => _hasBootTime ? NanosecondsPerSecond : base.TimestampFrequency;

    /// <inheritdoc />
    public override long GetTimestamp()
    {
        if (!_hasBootTime)
        {
            return base.GetTimestamp();
        }

        // Not expected to fail, because the same call succeeded at startup.
        return TryReadBootTime(out var timestamp)
            ? timestamp
            : throw new InvalidOperationException($"clock_gettime(CLOCK_BOOTTIME) failed with error {Marshal.GetLastSystemError()}.");
    }

    private static bool TryReadBootTime(out long timestamp)
    {
        var succeeded = ClockGetTime(ClockBootTime, out var time) == 0;
        timestamp = ((long)time.Seconds * NanosecondsPerSecond) + time.Nanoseconds;
        return succeeded;
    }

    // The call never blocks or calls back. The GC transition would cost more than the call itself, and applications check leadership on
    // every request.
    [SuppressGCTransition]
    [LibraryImport("libc", EntryPoint = "clock_gettime")]
    private static partial int ClockGetTime(int clock, out TimeSpec time);

    [StructLayout(LayoutKind.Sequential)]
    private readonly struct TimeSpec
    {
        public readonly nint Seconds;
        public readonly nint Nanoseconds;
    }
}
