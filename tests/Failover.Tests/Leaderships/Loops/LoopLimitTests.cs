using Failover.Leaderships;

namespace Failover.Tests.Leaderships.Loops;

/// <summary>How <see cref="LeaderLoopOptions.MaxConcurrency"/> schedules rounds.</summary>
public sealed class LoopLimitTests
{
    [Fact]
    public async Task A_round_beyond_the_limit_is_created_only_when_another_has_ended()
    {
        await using var loop = new LimitedLoop(limit: 2);
        var created = 0;
        loop.Harness.Script.Creating = () => Interlocked.Increment(ref created);
        var first = await loop.StartAsync(0);
        await loop.StartAsync(1);
        await loop.QueueAsync(2);
        Assert.Equal(2, created);

        first.End.SetResult();

        await loop.NextAsync(2);
        Assert.Equal(2, loop.Harness.Script.MaxAtOnce);
    }

    [Fact]
    public async Task Each_registration_has_its_own_limit()
    {
        await using var harness = Harness.Create(
            failover => failover
                .AddElection("billing", SetTimeout)
                .AddLeaderLoop<ScriptedRound>("billing", TimeSpan.FromSeconds(1), loop => loop.MaxConcurrency = 1)
                .AddLeaderLoop<ScriptedRound>(Harness.Election, TimeSpan.FromSeconds(1), loop => loop.MaxConcurrency = 1),
            SetTimeout);
        harness.ElectWithLongLease(term: 1);
        await Eventually.TrueAsync(() => harness.Script.MaxAtOnce == 1);

        ((LeaderElection)harness.Registry.Get("billing")).OnLeadershipBegan(1, harness.GrantLongLease());

        await Eventually.TrueAsync(() => harness.Script.MaxAtOnce == 2);

        static void SetTimeout(ElectionOptions election) => election.ProgressTimeout = TimeSpan.FromSeconds(20);
    }

    [Fact]
    public async Task A_release_ends_the_wait_and_no_round_follows()
    {
        await using var loop = new LimitedLoop(limit: 1);
        var first = await loop.StartAsync(0);
        await loop.QueueAsync(1);

        await loop.ReleaseAsync(1);
        await loop.QueueAsync(2);
        first.End.SetResult();

        await loop.NextAsync(2);
        Assert.Empty(loop.Harness.Logs.Warnings);
    }

    [Fact]
    public async Task A_term_that_has_resigned_passes_its_slot_on_before_the_stop_arrives()
    {
        await using var loop = new LimitedLoop(limit: 1);
        var first = await loop.StartAsync(0);
        await loop.QueueAsync(1);
        await loop.QueueAsync(2);

        ((HeldLeadership)loop[1].Leadership!).Resign(loop.Harness.Driver, VacancyCause.Resigned, "test");
        first.End.SetResult();

        await loop.NextAsync(2);
    }

    [Fact]
    public async Task The_interval_counts_from_the_real_start()
    {
        await using var loop = new LimitedLoop(limit: 1, interval: 60);
        var first = await loop.StartAsync(0);
        await loop.QueueAsync(1);
        await loop.Harness.AdvanceAsync(10);
        first.End.SetResult();
        var second = await loop.NextAsync(1);
        await loop.Harness.WaitForDelayAsync(50);

        await loop.Harness.AdvanceAsync(3);
        second.End.SetResult();

        await loop.Harness.WaitForDelayAsync(57);
    }

    [Fact]
    public async Task The_delay_of_a_retry_holds_no_slot_and_a_queued_retry_runs_after_the_retry_period()
    {
        await using var loop = new LimitedLoop(limit: 1, retryPeriod: 5);
        (await loop.StartAsync(0)).End.SetException(new IOException("first"));
        await loop.Harness.WaitForDelayAsync(1);
        var other = await loop.StartAsync(1);
        await loop.Harness.AdvanceAsync(1);
        await loop.WaitUntilQueuedAsync(0);

        await loop.Harness.AdvanceAsync(10);
        other.End.SetResult();
        (await loop.NextAsync(0)).End.SetException(new IOException("last"));

        Assert.Equal(
            "resign shards.0 1 ServiceFailed: leader service ScriptedRound failed: IOException: last",
            await loop.Harness.Driver.NextAsync());
        await loop.StartAsync(2);
    }

    [Fact]
    public async Task A_round_that_ignores_its_token_keeps_its_slot()
    {
        await using var loop = new LimitedLoop(limit: 1) { IgnoresLost = true };
        var stuck = await loop.StartAsync(0);
        loop[0].OnLeadershipEnded(1, "lease expired");
        await stuck.Leadership.Token.CancelledAsync();

        await loop.QueueAsync(1);
        await loop.Harness.AdvanceAsync(10);
        Assert.False(loop.HasStartedRound);
        stuck.End.SetResult();

        (await loop.NextAsync(1)).End.SetResult();
    }
}
