using Failover.Leases;
using Microsoft.Extensions.Logging;

namespace Failover.Tests.Leaderships.StuckServices;

/// <summary>What happens to a leader service that does not stop.</summary>
public sealed class StuckServiceTests
{
    private readonly TaskCompletionSource _mayEnd = new();

    [Fact]
    public async Task A_stuck_service_is_reported_after_the_timeout_and_not_released_before_it_ends()
    {
        await using var harness = CreateHarness(StuckServiceAction.Report);
        await ElectAsync(harness);
        harness.Orders.OnReleaseRequested(1, "hand-over");

        await harness.Time.PassAsync(TimeSpan.FromSeconds(30));

        var (level, message) = await harness.Logs.NextAsync(1205);
        Assert.Equal(LogLevel.Critical, level);
        Assert.StartsWith(
            "Election orders: leader service ScriptedService has not stopped 30.0 s after its cancellation or failure in term 1.",
            message,
            StringComparison.Ordinal);
        Assert.False(harness.Driver.HasCalls);
        _mayEnd.SetResult();
        Assert.Equal("released orders 1", await harness.Driver.NextAsync());
        await harness.Logs.NextAsync(1206);
    }

    [Fact]
    public async Task An_expiry_terminates_the_process_before_the_lease_ends()
    {
        await using var harness = CreateHarness(StuckServiceAction.TerminateProcess);
        var until = harness.Time.GetTimestampIn(Harness.LeaseDuration);
        var lease = await ElectAsync(harness);
        var expired = new TaskCompletionSource();
        harness.Watchdog.Watch(lease, expired.SetResult);

        harness.Time.Advance(Harness.LeaseDuration - Harness.Margin);
        await expired.Task.SoonAsync();
        await BarrierAsync(harness);
        Assert.False(harness.Terminator.Terminated.IsCompleted);
        harness.Time.Advance(Harness.Margin / 2);

        Assert.Equal(
            "Failover: leader service ScriptedService of election 'orders' did not stop when the leadership in term 1 was lost. " +
            "Terminating the process before another member can be promoted.",
            await harness.Terminator.Terminated.SoonAsync());
        Assert.True(harness.Terminator.TerminatedAt < until);
        _mayEnd.SetResult();
    }

    [Fact]
    public async Task A_service_whose_leadership_ends_early_has_until_the_lease_expires()
    {
        await using var harness = CreateHarness(StuckServiceAction.TerminateProcess);
        var lease = await ElectAsync(harness);
        harness.Orders.OnLeadershipEnded(1, "deposed");

        // The session continues, but its later extensions do not apply to the ended leadership.
        lease.TryExtend(harness.Time.GetTimestampIn(TimeSpan.FromMinutes(1)));
        harness.Time.Advance(Harness.LeaseDuration - (Harness.Margin / 2));

        await harness.Terminator.Terminated.SoonAsync();
        _mayEnd.SetResult();
    }

    [Fact]
    public async Task A_service_that_stops_in_time_does_not_terminate_the_process()
    {
        await using var harness = CreateHarness(StuckServiceAction.TerminateProcess);
        var lease = await ElectAsync(harness);
        _mayEnd.SetResult();
        Assert.Equal("end 1", await harness.Script.NextAsync());
        await harness.Logs.NextAsync(1201);

        lease.End("session closed");
        harness.Time.Advance(TimeSpan.FromMinutes(1));
        await BarrierAsync(harness);

        Assert.False(harness.Terminator.Terminated.IsCompleted);
    }

    [Fact]
    public async Task While_the_lease_is_extended_a_release_does_not_terminate_anything()
    {
        await using var harness = CreateHarness(StuckServiceAction.TerminateProcess);
        var lease = await ElectAsync(harness);
        harness.Orders.OnReleaseRequested(1, "hand-over");
        for (var i = 0; i < 10; i++)
        {
            harness.Time.Advance(TimeSpan.FromSeconds(1));
            Assert.True(lease.TryExtend(harness.Time.GetTimestampIn(Harness.LeaseDuration)));
        }

        await BarrierAsync(harness);
        Assert.False(harness.Terminator.Terminated.IsCompleted);
        _mayEnd.SetResult();
    }

    /// <summary>Waits until the watchdog has checked all its deadlines once more.</summary>
    private static async Task BarrierAsync(Harness harness)
    {
        for (var i = 0; i < 2; i++)
        {
            var polled = new TaskCompletionSource();
            harness.Watchdog.Watch(() => harness.Time.GetTimestamp(), polled.SetResult);
            await polled.Task.SoonAsync();
        }
    }

    private static Harness CreateHarness(StuckServiceAction action) => Harness.Create(
        builder => builder.AddLeaderService<ScriptedService>("orders"), options => options.StuckServiceAction = action);

    private async Task<SessionLease> ElectAsync(Harness harness)
    {
        harness.Script.Body = (_, _) => _mayEnd.Task;
        var lease = harness.Elect(term: 1);
        Assert.Equal("create", await harness.Script.NextAsync());
        Assert.Equal("start 1", await harness.Script.NextAsync());
        return lease;
    }
}
