namespace Failover.Tests.Leaderships.Loops;

/// <summary>When the wait for a slot counts toward a progress timeout of 20 s.</summary>
public sealed class LoopWaitTests
{
    private const string Waiting = " while it waited behind other rounds (MaxConcurrency)";

    [Fact]
    public async Task A_queue_longer_than_the_timeout_fails_no_key_and_the_last_round_has_the_whole_timeout()
    {
        await using var loop = new LimitedLoop(limit: 1);
        var round = await loop.StartAsync(0);
        for (var partition = 1; partition < 8; partition++)
        {
            await loop.QueueAsync(partition);
        }

        for (var ended = 0; ended < 7; ended++)
        {
            await loop.Harness.AdvanceAsync(19);
            round.End.SetResult();
            round = await loop.NextAsync();
        }

        await loop.Harness.AssertMissedOnlyAfterAsync(20, Miss(round.Leadership.Election));
    }

    [Fact]
    public async Task A_long_round_that_reports_keeps_the_queue_from_timing_out()
    {
        await using var loop = new LimitedLoop(limit: 1);
        var round = await loop.StartAsync(0);
        await loop.QueueAsync(1);

        for (var item = 0; item < 5; item++)
        {
            await loop.Harness.AdvanceAsync(19);
            round.Leadership.ReportProgress();
        }

        round.End.SetResult();
        await loop.NextAsync(1);
        await loop.Harness.AssertMissedOnlyAfterAsync(20, Miss("shards.1"));
    }

    [Fact]
    public async Task A_hung_key_fails_alone_and_its_normal_return_is_no_completion()
    {
        await using var loop = new LimitedLoop(limit: 1) { IgnoresLost = true };
        var hung = await loop.StartAsync(0);
        await loop.QueueAsync(1);
        await loop.QueueAsync(2);
        await loop.Harness.AssertMissedOnlyAfterAsync(20, Miss("shards.0"));

        hung.End.SetResult();
        var next = await loop.NextAsync(1);
        await loop.Harness.AdvanceAsync(5);
        next.End.SetResult();
        var last = await loop.NextAsync(2);

        // The five seconds until the first completion have counted.
        await loop.Harness.AssertMissedOnlyAfterAsync(15, Miss("shards.2"));
        last.End.SetResult();
    }

    [Fact]
    public async Task Behind_a_deadlock_the_queue_fails_after_two_timeouts_and_each_later_term_after_one()
    {
        await using var loop = new LimitedLoop(limit: 1) { IgnoresLost = true };
        var deadlocked = await loop.StartAsync(0);
        await loop.QueueAsync(1);
        await loop.Harness.AssertMissedOnlyAfterAsync(20, Miss("shards.0"));

        await loop.Harness.AssertMissedOnlyAfterAsync(20, Miss("shards.1") + Waiting);
        await loop.ReleaseAsync(1);
        await loop.QueueAsync(1, term: 2);

        await loop.Harness.AssertMissedOnlyAfterAsync(20, Miss("shards.1", term: 2) + Waiting);
        deadlocked.End.SetResult();
    }

    [Fact]
    public async Task A_report_of_a_key_that_has_released_its_slot_does_not_hide_a_deadlock_from_the_queue()
    {
        await using var loop = new LimitedLoop(limit: 1) { IgnoresLost = true };
        var completed = await loop.StartAsync(0);
        completed.End.SetResult();
        await loop.Harness.WaitForDelayAsync(3600);
        var deadlocked = await loop.StartAsync(1);
        await loop.QueueAsync(2);
        await loop.Harness.AssertMissedOnlyAfterAsync(20, Miss("shards.1"));

        completed.Leadership.ReportProgress();

        await loop.Harness.AssertMissedOnlyAfterAsync(20, Miss("shards.2") + Waiting);
        deadlocked.End.SetResult();
    }

    [Fact]
    public async Task A_retry_keeps_the_time_since_its_last_report_but_does_not_add_its_wait()
    {
        await using var loop = new LimitedLoop(limit: 1, retryPeriod: 600);
        var failing = await loop.StartAsync(0);
        await loop.QueueAsync(1);
        await loop.Harness.AdvanceAsync(18);
        failing.Leadership.ReportProgress();
        await loop.Harness.AdvanceAsync(4);
        failing.End.SetException(new IOException("down"));
        var other = await loop.NextAsync(1);
        await loop.Harness.PassAsync(1);
        await loop.WaitUntilQueuedAsync(0);

        for (var item = 0; item < 3; item++)
        {
            other.Leadership.ReportProgress();
            await loop.Harness.AdvanceAsync(19);
        }

        other.End.SetResult();
        await loop.NextAsync(0);
        await loop.Harness.AssertMissedOnlyAfterAsync(15, $"{Miss("shards.0")}; ScriptedRound failed: IOException: down");
    }

    private static string Miss(string election, long term = 1) =>
        $"resign {election} {term} ServiceFailed: leader service ScriptedRound reported no progress for 20 s";
}
