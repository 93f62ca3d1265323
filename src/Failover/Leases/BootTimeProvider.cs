using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace Failover.Leases;

/// <summary>
/// A system clock whose timestamps include time spent suspended, so that a lease expires while the machine sleeps. Thread-safe.
/// </summary>
/// <remarks>
/// <para>Uses <c>CLOCK_BOOTTIME</c> on Linux, <c>CLOCK_MONOTONIC_RAW</c> on macOS, and <see cref="TimeProvider.System"/> elsewhere. On
/// Windows that is the performance counter, which includes sleep.</para>
/// <para>No clock in a virtual machine counts time during which the hypervisor pauses it. After resuming, the process treats its lease as
/// valid for the time that it had left. Only the fencing token and <see cref="ILeaderElection.ConfirmAsync"/> protect against that.</para>
/// </remarks>
internal sealed partial class BootTimeProvider : TimeProvider
{
    private const long NanosecondsPerSecond = 1_000_000_000;

    private readonly int? _clock;

    private BootTimeProvider()
    {
        int? clock = null;
        if (OperatingSystem.IsLinux())
        {
            clock = ClockOf(OSPlatform.Linux);
        }
        else if (OperatingSystem.IsMacOS())
        {
            clock = ClockOf(OSPlatform.OSX);
        }

        _clock = clock is { } id && TryRead(id, out _) ? id : null;
    }

    public static BootTimeProvider Instance { get; } = new();

    /// <inheritdoc />
    public override long TimestampFrequency => _clock is null ? base.TimestampFrequency : NanosecondsPerSecond;

    /// <summary>Returns the id of a platform's monotonic clock that keeps running during sleep, or null to use the default.</summary>
    public static int? ClockOf(OSPlatform platform)
    {
        const int LinuxClockBootTime = 7, MacClockMonotonicRaw = 4;
        if (platform == OSPlatform.Linux)
        {
            return LinuxClockBootTime;
        }

        return platform == OSPlatform.OSX ? MacClockMonotonicRaw : null;
    }

    /// <inheritdoc />
    public override long GetTimestamp()
    {
        if (_clock is not { } clock)
        {
            return base.GetTimestamp();
        }

        // Not expected to fail, because the same call succeeded at startup.
        return TryRead(clock, out var timestamp)
            ? timestamp
            : throw new InvalidOperationException($"clock_gettime({clock}) failed with error {Marshal.GetLastSystemError()}.");
    }

    // The JIT binds a SuppressGCTransition import when it compiles the caller, even if the call never runs. Windows has no libc, so the
    // call must stay in a method that is never compiled there.
    [MethodImpl(MethodImplOptions.NoInlining)]
    private static bool TryRead(int clock, out long timestamp)
    {
        var succeeded = ClockGetTime(clock, out var time) == 0;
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
