using Failover.Leaderships;

namespace Failover.Tests.Leaderships.StuckServices;

/// <summary>When a stuck service ends the process of a member that still leads.</summary>
[Collection<RunsAlone>]
public sealed class StuckLeaderTests : IAsyncDisposable
{
    private static readonly TimeSpan MaxStopTime = TimeSpan.FromSeconds(35);

    private readonly int _exitCode = Environment.ExitCode;
    private readonly TaskCompletionSource _mayEnd = new();
    private readonly Harness _harness = Harness.Create(
        builder => builder.AddLeaderService<ScriptedService>(Harness.Election),
        options => (options.StuckServiceAction, options.ServiceFailureAction) = (StuckServiceAction.StopHost, ServiceFailureAction.Restart));

    public ValueTask DisposeAsync()
    {
        Environment.ExitCode = _exitCode;
        _mayEnd.TrySetResult();
        return _harness.DisposeAsync();
    }

    [Fact]
    public async Task A_stuck_handover_stops_the_host_once_the_member_is_unhealthy_and_a_blocked_stop_is_terminated()
    {
        await BecomeStuckAsync();
        await PollAfterAsync(TimeSpan.FromHours(1));
        Assert.False(_harness.Driver.HasCalls);

        await BecomeUnhealthyAsync();

        Assert.Equal(1, Environment.ExitCode);
        Assert.True(Assert.Single(_harness.Driver.Stuck).Service.IsOverdue);
        await PollAfterAsync(MaxStopTime - TimeSpan.FromSeconds(1));
        Assert.False(await IsTerminatedAsync());
        await PollAfterAsync(TimeSpan.FromSeconds(1));
        Assert.True(await IsTerminatedAsync());
    }

    [Fact]
    public async Task The_stop_is_logged_after_the_service_is_reported_and_before_the_host_stops()
    {
        await BecomeStuckAsync();
        var isInOrder = new TaskCompletionSource<bool>(TaskCreationOptions.RunContinuationsAsynchronously);
        _harness.Logs.When("stopping the host", () => isInOrder.SetResult(
            _harness.Driver.Stuck is [{ Service.IsOverdue: true }] && Environment.ExitCode == _exitCode));

        await BecomeUnhealthyAsync();
        await PollAfterAsync(StuckServiceTracker.Interval);

        Assert.True(await isInOrder.Task.SoonAsync());
        await _harness.Lifetime.StopRequested.SoonAsync();
        Assert.Equal(1, Environment.ExitCode);
        Assert.Single(_harness.Logs.Of(1213));
    }

    [Fact]
    public async Task A_service_that_ends_during_the_stop_is_not_terminated()
    {
        await BecomeStuckAsync();
        await BecomeUnhealthyAsync();

        _mayEnd.SetResult();

        Assert.Equal("released orders 1", await _harness.Driver.NextAsync());
        _harness.Time.Advance(MaxStopTime);
        Assert.False(await IsTerminatedAsync());
    }

    [Fact]
    public async Task A_shutdown_keeps_its_budget_without_a_notification_but_cannot_hide_a_stuck_service_forever()
    {
        await BecomeStuckAsync();
        _harness.Lifetime.Signal();
        _harness.Driver.IsHealthy = false;

        await PollAfterAsync(StuckServiceTracker.Interval);
        await PollAfterAsync(MaxStopTime);

        Assert.Equal(TimeSpan.Zero, Assert.Single(_harness.Driver.Stuck).StuckFor);
        Assert.False(_harness.Driver.HasCalls);
        await PollAfterAsync(StuckServiceTracker.Interval);
        Assert.True(Assert.Single(_harness.Driver.Stuck).StuckFor > MaxStopTime);
        Assert.True(_harness.Driver.HasCalls);
    }

    [Fact]
    public async Task A_failure_from_which_the_service_has_restarted_does_not_count()
    {
        await BecomeStuckAsync(failsFirst: true);

        await PollAfterAsync(StuckServiceTracker.Interval);

        Assert.True(Assert.Single(_harness.Driver.Stuck).IsPlannedStop);
        Assert.False(_harness.Driver.HasCalls);
    }

    [Fact]
    public async Task A_stuck_service_is_reported_after_an_earlier_one_has_ended()
    {
        var firstMayEnd = new TaskCompletionSource();
        await BecomeStuckAsync(until: firstMayEnd.Task);
        await PollAfterAsync(StuckServiceTracker.Interval);
        firstMayEnd.SetResult();
        Assert.Equal("released orders 1", await _harness.Driver.NextAsync());
        await _harness.Logs.WaitForAsync(1206);
        _harness.Time.Advance(StuckServiceTracker.Interval);
        await Eventually.TrueAsync(() => _harness.Driver.Stuck is []);

        await BecomeStuckAsync(term: 2);
        await PollAfterAsync(StuckServiceTracker.Interval);

        Assert.Equal(2, Assert.Single(_harness.Driver.Stuck).Service.Term);
    }

    private async Task BecomeStuckAsync(bool failsFirst = false, long term = 1, Task? until = null)
    {
        var runs = failsFirst ? -1 : 0;
        _harness.Script.Body = (_, _) => Interlocked.Increment(ref runs) == 0 ? throw new IOException("denied") : until ?? _mayEnd.Task;
        _harness.ElectWithLongLease(term);
        if (failsFirst)
        {
            await _harness.Time.PassAsync(TimeSpan.FromSeconds(1));
        }

        await Eventually.TrueAsync(() => runs == 1);
        _harness.Orders.OnReleaseRequested(term, "handover");
        await _harness.Time.PassAsync(TimeSpan.FromSeconds(30));
        await _harness.Time.WaitForTimerAsync(StuckServiceTracker.Interval);
    }

    private async Task BecomeUnhealthyAsync()
    {
        _harness.Driver.IsHealthy = false;
        await PollAfterAsync(StuckServiceTracker.Interval);
        Assert.Equal("fail orders 1: leader service ScriptedService was stuck", await _harness.Driver.NextAsync());
        Assert.Equal("shutdown", await _harness.Driver.NextAsync());
        await _harness.Lifetime.StopRequested.SoonAsync();
    }

    private Task PollAfterAsync(TimeSpan delay)
    {
        _harness.Time.Advance(delay);
        return _harness.Time.WaitForTimerAsync(StuckServiceTracker.Interval);
    }

    /// <summary>The watchdog handles deadlines in the order in which they were added.</summary>
    private async Task<bool> IsTerminatedAsync()
    {
        var polled = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        _harness.Watchdog.Watch(() => long.MinValue, polled.SetResult);
        await polled.Task.SoonAsync();
        return _harness.Terminator.Terminated.IsCompleted;
    }
}
