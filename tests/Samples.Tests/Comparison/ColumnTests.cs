using Comparison.Columns;
using Comparison.Modes;
using TaskDispatch.Cluster;

namespace Samples.Tests.Comparison;

public sealed class ColumnTests
{
    [Fact]
    public async Task A_member_that_fails_to_start_ends_the_wait_with_its_error()
    {
        await using var column = new Column(
            new PromotionMode("broken", "Broken", "Its members refuse to start.", "--Failover:LeaseDuration=00:00:00.001"),
            new Workload(TasksPerSecond: 1, HashRounds: 1));

        var error = await Assert.ThrowsAsync<DispatchClusterException>(() => column.StartAsync(TimeSpan.FromMinutes(2), TestContext.Current.CancellationToken));

        Assert.Matches("^n[123] exited unexpectedly with code ", error.Message);
        Assert.Contains("Failover:LeaseDuration", error.Message, StringComparison.Ordinal);
    }
}
