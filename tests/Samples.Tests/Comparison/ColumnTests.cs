using Comparison.Columns;
using Comparison.Faults;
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

    [MoreFact]
    public async Task The_delayed_policy_promotes_after_its_delay_without_an_operator()
    {
        var cancellation = TestContext.Current.CancellationToken;
        await using var column = new Column(PromotionMode.Delayed(seconds: 2), new Workload(TasksPerSecond: 1, HashRounds: 1));
        await column.StartAsync(TimeSpan.FromMinutes(2), cancellation);
        await Eventually.TrueAsync(() => column.Leader is not null);
        var old = column.Leader!.Instance;

        var replaced = Eventually.TrueAsync(() => column.Leader is { } leader && leader.Instance != old);
        await column.Faults.ApplyAsync(FaultKind.KillLeader, TimeSpan.FromMinutes(5), endEarly: replaced, cancellation);
        await replaced;

        var vacancy = column.Ledger.Vacancies(0, long.MaxValue).Last(vacancy => vacancy.Before.Instance == old);
        Assert.True(vacancy is { ByAnother: true, Seconds: >= 2 }, $"{vacancy}");
    }
}
