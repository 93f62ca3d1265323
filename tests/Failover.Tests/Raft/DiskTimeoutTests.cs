using Failover.Raft;

namespace Failover.Tests.Raft;

public sealed class DiskTimeoutTests
{
    [Theory]
    [InlineData(0.6, 0, 0.6)]
    [InlineData(0.6, 4, 0.6)]
    [InlineData(4, 0, 10)]
    [InlineData(4, 4, 32)]
    [InlineData(60, 4, 60)]
    public void A_long_timeout_outlasts_the_writes_of_a_disk_that_is_only_slow(double hangTimeout, double slowFlush, double expected) =>
        Assert.Equal(TimeSpan.FromSeconds(expected), DiskTimeout.Of(TimeSpan.FromSeconds(hangTimeout), TimeSpan.FromSeconds(slowFlush)));
}
