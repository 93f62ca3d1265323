using Failover.Tests.Configuration;

namespace Failover.Tests.Driver;

public sealed class DriverSettingsTests
{
    [Theory]
    [InlineData("MaxThreadPoolDelay", "00:00:03", 10)]
    [InlineData("MaxThreadPoolDelay", "00:01:00", 60)]
    [InlineData("LeaseDuration", "00:00:30", 30)]
    public void A_member_may_be_stale_for_ten_seconds_or_as_long_as_it_may_be_starved(string key, string value, int seconds) =>
        Assert.Equal(TimeSpan.FromSeconds(seconds), OptionsTester.AcceptForDriver((key, value)).Session.MaxStaleTime);
}
