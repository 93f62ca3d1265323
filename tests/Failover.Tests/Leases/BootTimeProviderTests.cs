using System.Globalization;
using Failover.Leases;

namespace Failover.Tests.Leases;

/// <summary>The clock of the safety rules: monotonic, and it counts suspend time.</summary>
public sealed class BootTimeProviderTests
{
    [Fact]
    public void Timestamps_never_go_back()
    {
        var previous = long.MinValue;
        for (var i = 0; i < 10_000; i++)
        {
            var now = BootTimeProvider.Instance.GetTimestamp();
            Assert.True(now >= previous);
            previous = now;
        }
    }

    [Fact]
    public void On_Linux_the_time_is_the_uptime_that_the_kernel_reports()
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "CLOCK_BOOTTIME is Linux's.");

        var before = BootTimeProvider.Instance.GetTimestamp();
        var uptime = File.ReadAllText("/proc/uptime").Split(' ')[0];
        var after = BootTimeProvider.Instance.GetTimestamp();

        // The kernel truncates the value to hundredths of a second.
        var seconds = double.Parse(uptime, CultureInfo.InvariantCulture);
        Assert.Equal(1_000_000_000, BootTimeProvider.Instance.TimestampFrequency);
        Assert.InRange(seconds, (before / 1e9) - 0.02, (after / 1e9) + 0.02);
    }
}
