using System.Runtime.InteropServices;
using Failover.Leases;
using Failover.Testing;

namespace Failover.Tests.Platforms;

/// <summary>
/// Numbers that differ between platforms, checked against the headers of Linux (torvalds/linux, include/uapi) and of macOS
/// (apple-oss-distributions/xnu and Libc), so that a run on one platform covers the other.
/// </summary>
public sealed class PlatformConstantsTests
{
    /// <summary>Linux: asm-generic/signal.h. macOS: bsd/sys/signal.h.</summary>
    [Theory]
    [InlineData(ProcessSignal.Kill, 9, 9)]
    [InlineData(ProcessSignal.Terminate, 15, 15)]
    [InlineData(ProcessSignal.Stop, 19, 17)]
    [InlineData(ProcessSignal.Continue, 18, 19)]
    public void Signals_have_the_numbers_of_each_platform(ProcessSignal signal, int linux, int macOS) =>
        Assert.Equal((linux, macOS), (UnixSignals.NumberOf(signal, OSPlatform.Linux), UnixSignals.NumberOf(signal, OSPlatform.OSX)));

    /// <summary><c>WSTOPPED</c>. Linux: linux/wait.h. macOS: bsd/sys/wait.h.</summary>
    [Fact]
    public void Waiting_for_a_stop_uses_the_option_of_each_platform() =>
        Assert.Equal((2, 8), (UnixSignals.WaitForStopOption(OSPlatform.Linux), UnixSignals.WaitForStopOption(OSPlatform.OSX)));

    /// <summary>
    /// Linux: <c>CLOCK_BOOTTIME</c> in linux/time.h. macOS: <c>CLOCK_MONOTONIC_RAW</c> in Libc's include/_time.h, which gen/clock_gettime.c
    /// implements with <c>mach_continuous_time</c>. Windows needs none ("Acquiring high-resolution time stamps" on Microsoft Learn).
    /// </summary>
    [Fact]
    public void Leases_use_a_clock_that_runs_during_sleep()
    {
        Assert.Equal(7, BootTimeProvider.ClockOf(OSPlatform.Linux));
        Assert.Equal(4, BootTimeProvider.ClockOf(OSPlatform.OSX));
        Assert.Null(BootTimeProvider.ClockOf(OSPlatform.Windows));
    }
}
