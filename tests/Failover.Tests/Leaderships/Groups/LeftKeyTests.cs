using Failover.Testing;

namespace Failover.Tests.Leaderships.Groups;

/// <summary>What remains after a member has left a key.</summary>
public sealed class LeftKeyTests
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_promotion_around_the_end_of_a_leave_is_released(bool isPromotedFirst)
    {
        await using var harness = Harness.Create(builder => builder.AddLeaderService<ScriptedService>(Harness.Election));
        if (isPromotedFirst)
        {
            harness.Elect(term: 1);
        }

        await harness.Orders.CompleteAfterLeaving().SoonAsync();
        harness.Elect(term: 1);

        Assert.False(harness.Orders.IsLeader);
        Assert.Equal("resign orders 1 HandedOver: the member left the election", await harness.Driver.NextAsync());
        harness.Orders.OnReleaseRequested(1, "left");
        Assert.Equal("released orders 1", await harness.Driver.NextAsync());
    }

    [Fact]
    public async Task An_observer_that_leaves_does_not_retire_a_key_whose_worker_is_down()
    {
        var token = TestContext.Current.CancellationToken;
        await using var cluster = new TestCluster(
            1,
            failover => failover.AddElectionGroup("tenant", group => group.Promotion.Policy = "operator-approved"),
            options =>
            {
                TolerantTimings.Apply(options);
                options.Candidate = options.Member != "n1";
            });
        await cluster.StartAsync();
        await cluster.JoinAsync("a");
        await cluster["a"].Groups.JoinAsync("tenant", "acme", token);
        await cluster.WaitForKeyAsync("tenant", "acme");
        await cluster.StopAsync("a");

        await cluster["n1"].Groups.JoinAsync("tenant", "acme", token);
        await cluster["n1"].Groups.LeaveAsync("tenant", "acme", token).SoonAsync();

        await cluster.JoinAsync("b");
        await cluster["b"].Groups.JoinAsync("tenant", "acme", token);
        var operations = cluster["n1"].Operations();
        await Eventually.TrueAsync(() => operations.FindElection("tenant~acme") is { Term: 1, Request.Candidate.Member: "b" });
    }
}
