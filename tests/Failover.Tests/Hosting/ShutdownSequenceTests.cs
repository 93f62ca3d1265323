namespace Failover.Tests.Hosting;

/// <summary>A member that shuts down hands over all its leaderships.</summary>
public sealed class ShutdownSequenceTests
{
    [Fact]
    public async Task Services_end_then_the_driver_stops_then_handlers_get_their_last_events()
    {
        await using var harness = CreateHarness();
        harness.Driver.Resigning = (_, term) => harness.Orders.OnReleaseRequested(term, "shutdown");
        harness.Elect(term: 1);
        Assert.Equal("create", await harness.Script.NextAsync());
        Assert.Equal("start 1", await harness.Script.NextAsync());

        await harness.Shutdown.RunAsync(
            (isReleased, _) =>
            {
                harness.Script.Note($"driver stops, released: {isReleased}");
                return Task.CompletedTask;
            },
            TestContext.Current.CancellationToken).SoonAsync();

        foreach (var expected in new[] { "end 1", "dispose", "driver stops, released: True" })
        {
            Assert.Equal(expected, await harness.Script.NextAsync());
        }

        Assert.Equal("resign orders 1 HandedOver: the host is stopping", await harness.Driver.NextAsync());
        Assert.Equal("released orders 1", await harness.Driver.NextAsync());
        Assert.Equal("changed 1 n1", await harness.Handler.NextAsync());
        Assert.Equal("elected 1", await harness.Handler.NextAsync());
        Assert.Equal("revoked 1", await harness.Handler.NextAsync());
    }

    [Fact]
    public async Task A_stuck_service_prevents_the_goodbye()
    {
        await using var harness = CreateHarness();
        var mayEnd = new TaskCompletionSource();
        harness.Script.Body = (_, _) => mayEnd.Task;
        harness.Driver.Resigning = (_, term) => harness.Orders.OnReleaseRequested(term, "shutdown");
        harness.Elect(term: 1);
        Assert.Equal("create", await harness.Script.NextAsync());
        Assert.Equal("start 1", await harness.Script.NextAsync());

        bool? released = null;
        var shutdown = harness.Shutdown.RunAsync(
            (isReleased, _) =>
            {
                released = isReleased;
                return Task.CompletedTask;
            },
            TestContext.Current.CancellationToken);
        await harness.Time.PassAsync(TimeSpan.FromSeconds(20));
        await shutdown.SoonAsync();

        Assert.False(released);
        Assert.Equal("resign orders 1 HandedOver: the host is stopping", await harness.Driver.NextAsync());
        Assert.False(harness.Driver.HasCalls);
        Assert.Contains(
            "leader services of orders are still running after 20.0 s: ScriptedService. Make ExecuteAsync observe its cancellation token.",
            (await harness.Logs.NextAsync(1401)).Message,
            StringComparison.Ordinal);
        Assert.Contains("raise ShutdownHandOverTimeout", Assert.Single(harness.Logs.Of(1401)), StringComparison.Ordinal);
        mayEnd.SetResult();
    }

    [Fact]
    public async Task The_shutdown_timeout_of_the_host_may_expire_first()
    {
        await using var harness = CreateHarness();
        using var timeout = new CancellationTokenSource();
        harness.Elect(term: 1);
        Assert.Equal("create", await harness.Script.NextAsync());

        // This driver never requests the release.
        bool? released = null;
        var shutdown = harness.Shutdown.RunAsync(
            (isReleased, _) =>
            {
                released = isReleased;
                return Task.CompletedTask;
            },
            timeout.Token);
        await timeout.CancelAsync();
        await shutdown.SoonAsync();

        Assert.False(released);
        Assert.False(harness.Orders.IsLeader);
    }

    [Fact]
    public async Task A_leadership_that_begins_during_shutdown_is_released_and_starts_nothing()
    {
        await using var harness = CreateHarness();
        harness.Driver.Resigning = (_, term) => harness.Orders.OnReleaseRequested(term, "shutdown");

        await harness.Shutdown.RunAsync(
            async (_, _) =>
            {
                harness.Elect(term: 1);
                Assert.Equal("resign orders 1 HandedOver: the host is stopping", await harness.Driver.NextAsync());
                Assert.Equal("released orders 1", await harness.Driver.NextAsync());
            },
            TestContext.Current.CancellationToken).SoonAsync();

        Assert.False(harness.Script.HasEvents);
    }

    [Fact]
    public async Task A_driver_that_fails_to_stop_does_not_leave_anything_held()
    {
        await using var harness = CreateHarness();
        harness.Driver.Resigning = (_, term) => harness.Orders.OnReleaseRequested(term, "shutdown");

        await Assert.ThrowsAsync<IOException>(() => harness.Shutdown.RunAsync(
            (_, _) =>
            {
                harness.Elect(term: 1);
                throw new IOException("port");
            },
            TestContext.Current.CancellationToken).SoonAsync());

        Assert.False(harness.Orders.IsLeader);
    }

    private static Harness CreateHarness() => Harness.Create(
        builder => builder.AddLeaderService<ScriptedService>("orders").AddLeadershipHandler<RecordingHandler>("orders"));
}
