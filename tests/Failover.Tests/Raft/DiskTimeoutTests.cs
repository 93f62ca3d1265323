using Failover.Raft;

namespace Failover.Tests.Raft;

public sealed class DiskTimeoutTests
{
    [Theory]
    [InlineData(0.6, 0.6, 4, 0.6)]
    [InlineData(0.6, 1.2, 0, 1.2)]
    [InlineData(4, 4, 0, 10)]
    [InlineData(4, 4, 4, 32)]
    [InlineData(4, 60, 4, 60)]
    public void Only_a_long_configured_timeout_is_extended_for_a_slow_disk(double configured, double adapted, double flush, double expected)
    {
        var timeout = DiskTimeout.Of(TimeSpan.FromSeconds(configured), TimeSpan.FromSeconds(adapted), TimeSpan.FromSeconds(flush));

        Assert.Equal(TimeSpan.FromSeconds(expected), timeout);
    }
}
