using Failover.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Failover.IntegrationTests.Clusters;

public sealed class PromotionWindowTests
{
    private const string Election = "ledger";

    [Fact]
    public async Task The_window_of_a_promotion_ends_although_the_coordinator_has_restarted()
    {
        var clock = new ShiftedWallClock();
        await using var cluster = new TestCluster(1, failover =>
        {
            failover.Services.AddKeyedSingleton<TimeProvider>("Failover", clock);
            failover.AddElection(Election, election =>
            {
                election.Promotion.Policy = PromotionPolicy.WithinLimitsName;
                election.Promotion.MostPromotions = 1;
                election.Promotion.Window = TimeSpan.FromDays(7);
            });
        });
        await cluster.StartAsync();
        await cluster.WaitForLeaderAsync(Election);
        await RestartAsync(day: 0);
        await cluster.WaitForLeaderAsync(Election, 1);

        await RestartAsync(day: 6);
        await cluster.WaitUntilAsync(
            () => cluster["n1"].Operations().Status.Elections.Any(election => election.Request is not null),
            () => "the second promotion within the window has no request");

        await RestartAsync(day: 8);
        Assert.Equal("n1", (await cluster.WaitForLeaderAsync(Election, 2)).Name);

        async Task RestartAsync(int day)
        {
            await cluster.CrashAsync("n1");
            clock.Shift = TimeSpan.FromDays(day);
            await cluster.StartAsync("n1");
        }
    }

    private sealed class ShiftedWallClock : TimeProvider
    {
        public TimeSpan Shift { get; set; }

        public override DateTimeOffset GetUtcNow() => base.GetUtcNow() + Shift;
    }
}
