namespace Failover.Tests.Leaderships.Loops;

/// <summary>How <see cref="ElectionOptions.ProgressTimeout"/> applies to loops.</summary>
public sealed class LoopProgressTests
{
    private const string Miss = "resign orders 1 ServiceFailed: leader service ScriptedRound reported no progress for 20 s";

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(20);

    [Fact]
    public async Task The_wait_after_a_completed_round_is_not_timed_and_the_next_round_has_the_whole_timeout()
    {
        await using var harness = LoopHarness.Create(interval: 600, SetTimeout);
        var rounds = 0;
        harness.Script.Body = (leadership, lost) =>
            Interlocked.Increment(ref rounds) == 1 ? Task.CompletedTask : ServiceScript.UntilLost(leadership, lost);
        harness.ElectWithLongLease(term: 1);
        await harness.PassAsync(600);
        await Eventually.TrueAsync(() => rounds == 2);

        await harness.AssertMissedOnlyAfterAsync(20, Miss);
    }

    [Fact]
    public async Task Retries_do_not_restart_the_deadline_and_a_miss_quotes_their_exception()
    {
        await using var harness = LoopHarness.Create(interval: 60, SetTimeout);
        harness.Script.Body = (_, _) => throw new IOException("Password=secret");
        harness.ElectWithLongLease(term: 1);
        await harness.PassAsync(1, 2, 4, 8);
        await harness.WaitForDelayAsync(15);

        await harness.AssertMissedOnlyAfterAsync(5, $"{Miss}; ScriptedRound failed: IOException: Password=(hidden)");
    }

    [Fact]
    public async Task A_restart_of_the_loop_does_not_restart_the_deadline()
    {
        await using var harness = LoopHarness.Create(
            interval: 60,
            election => (election.ProgressTimeout, election.ServiceFailureAction) = (Timeout, ServiceFailureAction.Restart),
            loop => loop.RetryPeriod = TimeSpan.Zero);
        harness.Script.Body = (_, _) => throw new IOException("down");
        harness.ElectWithLongLease(term: 1);
        await harness.PassAsync(1, 2, 4, 8);
        await harness.WaitForDelayAsync(16);

        await harness.AssertMissedOnlyAfterAsync(5, $"{Miss}; ScriptedRound failed: IOException: down");
    }

    [Fact]
    public async Task A_report_extends_a_round_and_a_miss_does_not_quote_a_series_that_has_ended()
    {
        await using var harness = LoopHarness.Create(interval: 5, SetTimeout);
        var rounds = 0;
        harness.Script.Body = (leadership, lost) => Interlocked.Increment(ref rounds) switch
        {
            1 => throw new IOException(),
            2 => Task.CompletedTask,
            _ => ServiceScript.UntilLost(leadership, lost),
        };
        var held = harness.ElectWithLongLease(term: 1);
        await harness.PassAsync(1, 5);
        await Eventually.TrueAsync(() => rounds == 3);

        await harness.AdvanceAsync(19);
        held.ReportProgress();

        await harness.AssertMissedOnlyAfterAsync(20, Miss);
    }

    [Fact]
    public async Task The_rounds_of_another_loop_hide_neither_a_hang_nor_its_cause()
    {
        await using var harness = Harness.Create(
            failover => failover
                .AddLeaderLoop<EmptyRound>(Harness.Election, TimeSpan.FromSeconds(9))
                .AddLeaderLoop<ScriptedRound>(Harness.Election, TimeSpan.FromSeconds(1)),
            SetTimeout);
        var rounds = 0;
        harness.Script.Body = (leadership, lost) => ++rounds == 1 ? throw new IOException("down") : ServiceScript.UntilLost(leadership, lost);
        harness.ElectWithLongLease(term: 1);
        await harness.WaitForDelayAsync(1);
        await harness.PassAsync(9, 9);
        await harness.WaitForDelayAsync(9);

        await harness.AssertMissedOnlyAfterAsync(2, $"{Miss}; ScriptedRound failed: IOException: down");
    }

    [Fact]
    public async Task A_completed_round_counts_for_a_service_whose_miss_then_quotes_the_failing_loop()
    {
        await using var harness = Harness.Create(
            failover => failover
                .AddLeaderService<SilentService>(Harness.Election)
                .AddLeaderLoop<ScriptedRound>(Harness.Election, TimeSpan.FromSeconds(17)),
            SetTimeout);
        var rounds = 0;
        harness.Script.Body = (_, _) => ++rounds <= 3 ? Task.CompletedTask : throw new IOException("down");
        harness.ElectWithLongLease(term: 1);
        await harness.PassAsync(17, 17, 17);
        await harness.WaitForDelayAsync(1);

        await harness.AssertMissedOnlyAfterAsync(
            3, "resign orders 1 ServiceFailed: leader service reported no progress for 20 s; ScriptedRound failed: IOException: down");
    }

    [Fact]
    public async Task A_deadlocked_round_is_reported_as_stuck_under_its_own_name()
    {
        await using var harness = LoopHarness.Create(interval: 1, SetTimeout);
        var mayEnd = new TaskCompletionSource();
        harness.Script.Body = (_, _) => mayEnd.Task;
        var held = harness.ElectWithLongLease(term: 1);
        await Eventually.TrueAsync(() => harness.Script.MaxAtOnce == 1);
        await harness.AssertMissedOnlyAfterAsync(20, Miss);

        harness.Orders.OnReleaseRequested(1, "missed");
        await harness.PassAsync(30);

        await harness.Logs.WaitForAsync(1205, "leader service ScriptedRound has not stopped");
        Assert.True(held.IsProgressOverdue);
        mayEnd.SetResult();
    }

    private static void SetTimeout(ElectionOptions election) => election.ProgressTimeout = Timeout;

    private sealed class EmptyRound : ILeaderRound
    {
        public Task RunAsync(Leadership leadership, CancellationToken lost) => Task.CompletedTask;
    }

    private sealed class SilentService : LeaderService
    {
        protected internal override Task ExecuteAsync(Leadership leadership, CancellationToken lost) => ServiceScript.UntilLost(leadership, lost);
    }
}
