using Failover.Testing;
using Failover.Transport;
using Microsoft.Extensions.Time.Testing;

namespace Failover.Tests.Transport;

/// <summary>A member backs off if its rejection needs operator action.</summary>
public sealed class RefusedMemberTests
{
    private static readonly TimeSpan RetryDelay = TimeSpan.FromMilliseconds(50);

    private readonly FakeTimeProvider _clock = new();

    [Fact]
    public async Task A_rejected_member_retries_about_once_a_second_and_keeps_the_reason()
    {
        await using var cluster = new PortCluster(new InMemoryNetwork(), _clock);
        var refused = await cluster.StartAsync("a", options => options with { ClusterId = "other" });
        await cluster.StartAsync("b");

        await ConnectAndFailAsync(refused, "b", TimeSpan.FromSeconds(10));

        Assert.InRange(cluster.Epochs["a"].RequestCount, 8, 20);
    }

    [Fact]
    public async Task A_rejected_member_is_connected_at_once_when_it_returns_with_the_problem_fixed()
    {
        await using var cluster = new PortCluster(new InMemoryNetwork(), _clock);
        var a = await cluster.StartAsync("a");
        await using (await cluster.StartAsync("b", options => options with { ClusterId = "other" }))
        {
            await ConnectAndFailAsync(a, "b", TimeSpan.FromSeconds(5));
        }

        var b = await cluster.StartAsync("b");
        await b.OpenSessionAsync("a", a);

        await a.OpenSessionAsync("b", b);
    }

    private async Task ConnectAndFailAsync(ClusterPort port, string member, TimeSpan time)
    {
        for (var waited = TimeSpan.Zero; waited < time; waited += RetryDelay)
        {
            var error = await Assert.ThrowsAsync<IOException>(() => port.ConnectSessionAsync(member, TestContext.Current.CancellationToken).SoonAsync());
            Assert.Contains("it belongs to a cluster other than", error.Message, StringComparison.Ordinal);
            _clock.Advance(RetryDelay);
        }
    }
}
