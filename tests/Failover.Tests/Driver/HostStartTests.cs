using Microsoft.Extensions.Logging;

namespace Failover.Tests.Driver;

/// <summary>Calls to an election during host startup, before this member can join (docs/guides/leader-services.md).</summary>
public sealed class HostStartTests : IDisposable
{
    private readonly CancellationTokenSource _start = new();

    public void Dispose() => _start.Dispose();

    [Fact]
    public async Task Waiting_for_leadership_with_the_startup_token_is_rejected_with_the_fix()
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
    public async Task Watching_with_the_startup_token_yields_the_current_state_and_rejects_further_waiting()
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
    public async Task A_background_service_may_wait_and_a_slow_start_logs_a_warning()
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
    public async Task The_startup_token_is_accepted_once_the_member_joins()
    {
        await using var harness = Harness.Create();
        harness.Start.Begin(_start.Token);
        harness.Start.End();

        var wait = harness.Orders.WaitForLeadershipAsync(_start.Token);
        harness.Elect(term: 1);

        Assert.Equal(1, (await wait.SoonAsync()).Term);
    }
}
