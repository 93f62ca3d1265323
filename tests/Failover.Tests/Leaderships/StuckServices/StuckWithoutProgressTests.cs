using Failover.Leaderships;

namespace Failover.Tests.Leaderships.StuckServices;

/// <summary>How the progress deadline distinguishes a deadlock from a long batch, once a service has been asked to stop.</summary>
[Collection<RunsAlone>]
public sealed class StuckWithoutProgressTests : IDisposable
{
    private static readonly TimeSpan ProgressTimeout = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan StopTimeout = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    private readonly int _exitCode = Environment.ExitCode;
    private readonly TaskCompletionSource _mayEnd = new();

    public void Dispose()
    {
        Environment.ExitCode = _exitCode;
        _mayEnd.TrySetResult();
    }

    [Fact]
    public async Task A_report_after_a_miss_does_not_prevent_the_stuck_service_action()
    {
        await using var harness = await LeadAsync(StuckServiceAction.StopHost);
        await harness.Time.PassAsync(ProgressTimeout);
        Assert.StartsWith("resign orders 1 ServiceFailed", await harness.Driver.NextAsync(), StringComparison.Ordinal);
        await BecomeStuckAsync(harness);

        harness.Orders.Leadership!.ReportProgress();
        await PollAfterAsync(harness, Second);

        await harness.Lifetime.StopRequested.SoonAsync();
        await harness.Logs.WaitForAsync(1213, "ProgressTimeout");
    }

    [Theory]
    [InlineData(StuckServiceAction.StopHost)]
    [InlineData(StuckServiceAction.TerminateProcess)]
    public async Task A_planned_stop_has_the_whole_timeout_before_the_action_applies(StuckServiceAction action)
    {
        await using var harness = await LeadAsync(action);
        harness.Time.Advance(ProgressTimeout - Second);
        await BecomeStuckAsync(harness);

        await PollAfterAsync(harness, ProgressTimeout - StopTimeout - Second);
        Assert.False(harness.Driver.HasCalls);
        await PollAfterAsync(harness, Second);

        Assert.Equal("fail orders 1: leader service ScriptedService was stuck", await harness.Driver.NextAsync());
        var message = action == StuckServiceAction.StopHost ? harness.Logs.WaitForAsync(1213) : harness.Terminator.Terminated;
        Assert.Contains("ProgressTimeout", await message.SoonAsync(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_long_batch_that_reports_may_finish_its_planned_stop()
    {
        await using var harness = await LeadAsync(StuckServiceAction.StopHost);
        await BecomeStuckAsync(harness);

        for (var item = 0; item < 5; item++)
        {
            harness.Orders.Leadership!.ReportProgress();
            await PollAfterAsync(harness, ProgressTimeout - Second);
        }

        Assert.True(Assert.Single(harness.Driver.Stuck).IsPlannedStop);
        _mayEnd.SetResult();
        Assert.Equal("released orders 1", await harness.Driver.NextAsync());
    }

    [Fact]
    public async Task A_planned_stop_counts_as_failed_only_until_the_next_report_and_never_resigns()
    {
        await using var harness = await LeadAsync(StuckServiceAction.Report);
        await BecomeStuckAsync(harness);

        await PollAfterAsync(harness, ProgressTimeout);
        Assert.False(Assert.Single(harness.Driver.Stuck).IsPlannedStop);
        harness.Orders.Leadership!.ReportProgress();
        await PollAfterAsync(harness, Second);

        Assert.True(Assert.Single(harness.Driver.Stuck).IsPlannedStop);
        Assert.False(harness.Driver.HasCalls);
    }

    private static async Task BecomeStuckAsync(Harness harness)
    {
        harness.Orders.OnReleaseRequested(1, "requested");
        await harness.Time.PassAsync(StopTimeout);
        await harness.Time.WaitForTimerAsync(StuckServiceTracker.Interval);
    }

    private static Task PollAfterAsync(Harness harness, TimeSpan delay)
    {
        harness.Time.Advance(delay);
        return harness.Time.WaitForTimerAsync(StuckServiceTracker.Interval);
    }

    private async Task<Harness> LeadAsync(StuckServiceAction action)
    {
        var harness = Harness.Create(
            failover => failover.AddLeaderService<ScriptedService>(Harness.Election),
            options => (options.ProgressTimeout, options.StuckServiceAction) = (ProgressTimeout, action));
        harness.Script.Body = (_, _) => _mayEnd.Task;
        harness.ElectWithLongLease(term: 1);
        await Eventually.TrueAsync(() => harness.Script.MaxAtOnce == 1);
        return harness;
    }
}
