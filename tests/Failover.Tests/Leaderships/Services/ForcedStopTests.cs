using Failover.Leaderships;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Failover.Tests.Leaderships.Services;

/// <summary>The token of a hosted service's <c>StopAsync</c> is cancelled only after the leadership has ended.</summary>
public sealed class ForcedStopTests
{
    private readonly Progress _progress = new();

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_stop_is_forced_one_second_after_the_lease_was_lost(bool blocksItsThread)
    {
        _progress.BlocksItsThread = blocksItsThread;
        await using var harness = Create<Bus>();
        var lease = harness.Elect(term: 1);
        await _progress.Started.Task.SoonAsync();

        lease.End("expired");
        var forced = await _progress.Stopping.Task.SoonAsync();
        await harness.Time.WaitForTimerAsync(ForcedStop.GracePeriod);
        Assert.False(forced.IsCancellationRequested);
        harness.Time.Advance(TimeSpan.FromSeconds(1));

        await harness.Orders.Runners.Single().Idle.SoonAsync();
        Assert.True(forced.IsCancellationRequested);
        Assert.Empty(harness.Logs.Of(1203));
        await harness.Logs.WaitForAsync(1212, "hosted service Bus was still stopping after term 1");
    }

    [Fact]
    public async Task Under_TerminateProcess_a_service_cannot_give_up_and_the_process_ends_with_the_lease()
    {
        await using var harness = Create<Bus>(election => election.StuckServiceAction = StuckServiceAction.TerminateProcess);
        harness.Elect(term: 1);
        await _progress.Started.Task.SoonAsync();

        harness.Orders.OnLeadershipEnded(1, "deposed");

        Assert.False((await _progress.Stopping.Task.SoonAsync()).CanBeCanceled);
        harness.Time.Advance(Harness.LeaseDuration - (Harness.Margin / 2));
        Assert.Contains("leader service Bus", await harness.Terminator.Terminated.SoonAsync(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_background_service_that_fails_while_it_stops_is_logged_as_in_a_host()
    {
        await using var harness = Create<Worker>();
        harness.Elect(term: 1);
        await _progress.Started.Task.SoonAsync();
        harness.Orders.OnReleaseRequested(1, "handover");
        await _progress.Stopping.Task.SoonAsync();

        _progress.WorkEnded.SetException(new IOException("half written"));

        Assert.Equal("released orders 1", await harness.Driver.NextAsync());
        Assert.Contains("half written", Assert.Single(harness.Logs.Of(1203)), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_background_service_that_fails_on_the_leader_resigns_with_its_error()
    {
        await using var harness = Create<Worker>();
        harness.Elect(term: 1);

        _progress.WorkEnded.SetException(new IOException("denied"));

        Assert.Equal("resign orders 1 ServiceFailed: leader service Worker failed: IOException: denied", await harness.Driver.NextAsync());
    }

    [Fact]
    public async Task A_handover_forces_no_stop_until_the_leadership_ends()
    {
        await using var harness = Create<Bus>();
        var lease = harness.Elect(term: 1);
        await _progress.Started.Task.SoonAsync();

        harness.Orders.OnReleaseRequested(1, "handover");
        var forced = await _progress.Stopping.Task.SoonAsync();
        harness.Time.Advance(TimeSpan.FromSeconds(1.5));
        await Task.Delay(TimeSpan.FromMilliseconds(100), TimeProvider.System, TestContext.Current.CancellationToken);
        Assert.False(forced.IsCancellationRequested);

        lease.End("expired");
        await harness.Time.PassAsync(ForcedStop.GracePeriod);
        await forced.CancelledAsync();
    }

    [Fact]
    public async Task A_background_service_that_is_stopped_by_force_counts_as_running_until_its_work_ends()
    {
        await using var harness = Create<Worker>();
        var lease = harness.Elect(term: 1);
        await _progress.Started.Task.SoonAsync();

        lease.End("expired");

        // StoppingAsync starts a timer of the same length, so the clock must not advance until StopAsync has been called.
        var forced = await _progress.Stopping.Task.SoonAsync();
        await harness.Time.PassAsync(ForcedStop.GracePeriod);
        await forced.CancelledAsync();

        var stuck = harness.Logs.WaitForAsync(1205);
        await harness.Time.DoneAsync(stuck, TimeSpan.FromSeconds(1));
        Assert.Contains("a hosted service's StopAsync", await stuck, StringComparison.Ordinal);
        Assert.False(harness.Orders.Runners.Single().Idle.IsCompleted);
        _progress.WorkEnded.SetResult();
        await harness.Orders.Runners.Single().Idle.SoonAsync();
    }

    private Harness Create<TService>(Action<ElectionOptions>? configure = null)
        where TService : class, IHostedService =>
        Harness.Create(builder => builder.AddLeaderHostedService<TService>(Harness.Election).Services.AddSingleton(_progress), configure);

    private sealed class Progress
    {
        public TaskCompletionSource Started { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public TaskCompletionSource<CancellationToken> Stopping { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public TaskCompletionSource WorkEnded { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public bool BlocksItsThread { get; set; }
    }

    /// <summary>Like a message bus, it waits for its consumers until the stop is forced.</summary>
    private sealed class Bus(Progress progress) : IHostedService
    {
        public Task StartAsync(CancellationToken cancellationToken)
        {
            progress.Started.SetResult();
            return Task.CompletedTask;
        }

        public Task StopAsync(CancellationToken cancellationToken)
        {
            progress.Stopping.SetResult(cancellationToken);
            var consumers = Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, cancellationToken);
            if (progress.BlocksItsThread)
            {
                consumers.GetAwaiter().GetResult();
            }

            return consumers;
        }
    }

    /// <summary>Ignores its token.</summary>
    private sealed class Worker(Progress progress) : BackgroundService
    {
        public override Task StopAsync(CancellationToken cancellationToken)
        {
            progress.Stopping.SetResult(cancellationToken);
            return base.StopAsync(cancellationToken);
        }

        protected override Task ExecuteAsync(CancellationToken stoppingToken)
        {
            progress.Started.SetResult();
            return progress.WorkEnded.Task;
        }
    }
}
