using Failover.Hosting;

namespace Failover.Tests.Hosting;

/// <summary>How the host's shutdown timeout is divided.</summary>
public sealed class ShutdownBudgetTests
{
    [Theory]
    [InlineData(20, 30, 20, 27)]
    [InlineData(20, 5, 4, 4.5)]
    [InlineData(3, 5, 3, 4.5)]
    [InlineData(60, 30, 24, 27)]
    [InlineData(20, 0, 0, 0)]
    public void Services_that_stop_after_this_member_have_time_left(
        double handOverTimeout, double hostTimeout, double handOver, double total)
    {
        var budget = new ShutdownBudget(TimeSpan.FromSeconds(handOverTimeout), TimeSpan.FromSeconds(hostTimeout));

        Assert.Equal((TimeSpan.FromSeconds(handOver), TimeSpan.FromSeconds(total)), (budget.HandOver, budget.Total));
    }

    [Fact]
    public void An_infinite_host_timeout_leaves_the_configured_time()
    {
        var budget = new ShutdownBudget(TimeSpan.FromSeconds(20), Timeout.InfiniteTimeSpan);

        Assert.Equal((TimeSpan.FromSeconds(20), Timeout.InfiniteTimeSpan), (budget.HandOver, budget.Total));
    }
}
