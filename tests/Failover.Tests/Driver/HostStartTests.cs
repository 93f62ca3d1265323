using Microsoft.Extensions.Logging;

namespace Failover.Tests.Driver;

/// <summary>What is asked of an election while the host starts, before this member can join (docs/guides/leader-services.md).</summary>
public sealed class HostStartTests : IDisposable
{
    private readonly CancellationTokenSource _start = new();

    public void Dispose() => _start.Dispose();

    [Fact]
    public async Task Waiting_for_leadership_with_the_hosts_own_token_is_refused_with_a_way_out()
    {
        await using var harness = Harness.Create();
        harness.Start.Begin(_start.Token);

        var error = await Assert.ThrowsAsync<FailoverException>(() => harness.Orders.WaitForLeadershipAsync(_start.Token).SoonAsync());

        Assert.Equal(
            "A hosted service is waiting for the leadership of election 'orders' during startup, which would deadlock: this member " +
            "joins its cluster only after every hosted service has started. Move the work to a LeaderService (AddLeaderService), " +
            "or wait in the ExecuteAsync of a BackgroundService, which does not block startup.",
            error.Message);
    }

    [Fact]
    public async Task Watching_with_that_token_shows_the_present_state_and_refuses_to_wait_for_the_next()
    {
        await using var harness = Harness.Create();
        harness.Start.Begin(_start.Token);
        List<ElectionSnapshot> seen = [];

        await Assert.ThrowsAsync<FailoverException>(() => WatchAsync().SoonAsync());

        Assert.Equal(0, Assert.Single(seen).Term);

        async Task WatchAsync()
        {
            await foreach (var state in harness.Orders.WatchAsync(_start.Token))
            {
                seen.Add(state);
            }
        }
    }

    [Fact]
    public async Task A_background_service_may_wait_and_is_warned_of_when_the_start_takes_long()
    {
        await using var harness = Harness.Create();
        harness.Start.Begin(_start.Token);
        using var stopping = CancellationTokenSource.CreateLinkedTokenSource(_start.Token);
        var wait = harness.Orders.WaitForLeadershipAsync(stopping.Token);
        await harness.Time.PassAsync(TimeSpan.FromSeconds(10));

        var (level, message) = await harness.Logs.NextAsync(1405);
        Assert.Equal(LogLevel.Warning, level);
        Assert.StartsWith(
            "A caller has been waiting for the leadership of election 'orders' for 10 s, and the host has not started yet.",
            message,
            StringComparison.Ordinal);
        harness.Start.End();
        harness.Elect(term: 1);
        Assert.Equal(1, (await wait.SoonAsync()).Term);
    }

    [Fact]
    public async Task Once_the_member_joins_the_token_is_like_any_other()
    {
        await using var harness = Harness.Create();
        harness.Start.Begin(_start.Token);
        harness.Start.End();

        var wait = harness.Orders.WaitForLeadershipAsync(_start.Token);
        harness.Elect(term: 1);

        Assert.Equal(1, (await wait.SoonAsync()).Term);
    }
}
