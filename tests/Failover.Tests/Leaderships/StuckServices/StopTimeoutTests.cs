using Failover.Leaderships;
using Failover.Leases;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Failover.Tests.Leaderships.StuckServices;

/// <summary>A background service whose <c>StopAsync</c> waits for work that has failed, or does not wait for work that runs.</summary>
public sealed class StopTimeoutTests
{
    private static readonly TimeSpan StopTimeout = TimeSpan.FromSeconds(30);

    private readonly Behavior _behavior = new();

    [Fact]
    public async Task A_failure_is_logged_at_once_and_its_action_follows_the_forced_stop()
    {
        _behavior.Stop = forced => Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, forced);
        await using var harness = await StartAsync();

        _behavior.Work.SetException(new IOException("denied"));

        await harness.Logs.WaitForAsync(1202, "denied");
        Assert.False((await _behavior.Stopping.Task.SoonAsync()).IsCancellationRequested);
        await harness.Time.PassAsync(StopTimeout);
        Assert.Equal("resign orders 1 ServiceFailed: leader service Worker failed: IOException: denied", await harness.Driver.NextAsync());
        Assert.False(harness.Orders.Leadership!.Token.IsCancellationRequested);
        Assert.Equal([1202, 1212], ServiceWarnings(harness));
    }

    [Fact]
    public async Task A_failure_that_the_stop_throws_again_is_logged_once()
    {
        _behavior.Stop = _ => _behavior.Work.Task;
        await using var harness = await StartAsync();

        _behavior.Work.SetException(new IOException("denied"));

        await harness.Driver.NextAsync();
        Assert.Equal([1202], ServiceWarnings(harness));
    }

    [Theory]
    [InlineData(ServiceFailureAction.Restart, StuckServiceAction.Report)]
    [InlineData(ServiceFailureAction.ResignAndQuarantine, StuckServiceAction.TerminateProcess)]
    public async Task A_failed_service_that_does_not_return_is_stuck(ServiceFailureAction onFailure, StuckServiceAction action)
    {
        _behavior.Stop = _ => new TaskCompletionSource().Task;
        await using var harness = await StartAsync(options => (options.ServiceFailureAction, options.StuckServiceAction) = (onFailure, action));

        _behavior.Work.SetException(new IOException("denied"));
        var forced = await _behavior.Stopping.Task.SoonAsync();
        await harness.Time.PassAsync(StopTimeout);
        await harness.Time.PassAsync(ForcedStop.GracePeriod);
        await harness.Time.PassAsync(StuckServiceTracker.Interval);

        await Eventually.TrueAsync(() => harness.Driver.Stuck is [{ IsPlannedStop: false, Service.HoldsLeadership: true }]);
        Assert.Equal(action == StuckServiceAction.Report, forced.CanBeCanceled);
        await (forced.CanBeCanceled ? forced.CancelledAsync() : harness.Terminator.Terminated.SoonAsync());
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_handover_waits_for_work_that_the_stop_left_running(bool stopThrows)
    {
        _behavior.Stop = _ => stopThrows ? throw new IOException("closed") : Task.CompletedTask;
        await using var harness = await StartAsync();

        harness.Orders.OnReleaseRequested(1, "handover");
        await _behavior.Disposed.Task.SoonAsync();
        await harness.Time.WaitForTimerAsync(StopTimeout);

        Assert.False(harness.Driver.HasCalls);
        _behavior.Work.SetResult();
        Assert.Equal("released orders 1", await harness.Driver.NextAsync());
        Assert.Empty(harness.Logs.Of(1214));
    }

    [Fact]
    public async Task Work_that_the_stop_left_running_is_abandoned_with_a_warning_and_is_never_stuck()
    {
        await using var harness = await StartAsync(options => options.StuckServiceAction = StuckServiceAction.TerminateProcess);
        harness.Driver.IsHealthy = false;

        harness.Orders.OnReleaseRequested(1, "unhealthy");
        await _behavior.Disposed.Task.SoonAsync();
        var released = harness.Driver.NextAsync();
        await harness.Time.DoneAsync(released, TimeSpan.FromMilliseconds(50));

        Assert.Equal("released orders 1", await released);
        Assert.Equal([1214], ServiceWarnings(harness));
    }

    [Fact]
    public async Task A_shutdown_hands_over_within_its_budget_despite_work_that_the_stop_left_running()
    {
        await using var harness = await StartAsync();
        harness.Driver.Resigning = (_, term) => harness.Orders.OnReleaseRequested(term, "shutdown");
        var wasReleased = false;

        var shutdown = harness.Shutdown.RunAsync((isReleased, _) => Task.FromResult(wasReleased = isReleased), CancellationToken.None);
        await harness.Time.PassAsync(TimeSpan.FromSeconds(18));
        await shutdown.SoonAsync();

        Assert.True(wasReleased);
        Assert.Equal([1214], ServiceWarnings(harness));
    }

    private static IEnumerable<int> ServiceWarnings(Harness harness) =>
        harness.Logs.Entries.Select(entry => entry.Id).Where(id => id is >= 1202 and < 1300);

    private async Task<Harness> StartAsync(Action<ElectionOptions>? configure = null)
    {
        var harness = Harness.Create(
            builder => builder.AddLeaderHostedService<Worker>(Harness.Election).Services.AddSingleton(_behavior), configure);
        harness.Elect(term: 1, new SessionLease(harness.Time, harness.Time.GetTimestampIn(TimeSpan.FromDays(1)), Harness.Margin));
        await _behavior.Started.Task.SoonAsync();
        return harness;
    }

    private sealed class Behavior
    {
        public TaskCompletionSource Started { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public TaskCompletionSource Work { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public TaskCompletionSource<CancellationToken> Stopping { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public TaskCompletionSource Disposed { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public Func<CancellationToken, Task> Stop { get; set; } = _ => Task.CompletedTask;
    }

    private sealed class Worker(Behavior behavior) : BackgroundService
    {
        public override Task StopAsync(CancellationToken cancellationToken)
        {
            behavior.Stopping.SetResult(cancellationToken);
            return behavior.Stop(cancellationToken);
        }

        public override void Dispose()
        {
            base.Dispose();
            behavior.Disposed.TrySetResult();
        }

        protected override Task ExecuteAsync(CancellationToken stoppingToken)
        {
            behavior.Started.SetResult();
            return behavior.Work.Task;
        }
    }
}
