using Failover.Fencing;
using Failover.Leaderships;
using Microsoft.Extensions.DependencyInjection;

namespace Failover.Tests.Leaderships.Loops;

/// <summary>How a loop retries a round that throws, and when that becomes the service's failure.</summary>
public sealed class LoopRetryTests
{
    private const string Failure = "resign orders 1 ServiceFailed: leader service ScriptedRound failed: ";

    [Theory]
    [InlineData(60, new double[] { 1, 2, 4, 8, 15 })]
    [InlineData(7, new double[] { 1, 2, 4, 7, 7, 7, 2 })]
    public async Task Retries_back_off_for_30_s_despite_reports_and_the_last_exception_fails_the_service(double interval, double[] delays)
    {
        await using var harness = LoopHarness.Create(interval);
        var attempts = 0;
        harness.Script.Body = (leadership, _) =>
        {
            leadership.ReportProgress();
            throw new IOException($"attempt {++attempts}");
        };

        harness.ElectWithLongLease(term: 1);
        await harness.PassAsync(delays);

        Assert.Equal($"{Failure}IOException: attempt {delays.Length + 1}", await harness.Driver.NextAsync());
        Assert.Contains("a round of ScriptedRound failed in term 1", Assert.Single(harness.Logs.Of(1453)), StringComparison.Ordinal);
        Assert.Single(harness.Logs.Of(1202));
    }

    [Fact]
    public async Task Each_retry_has_its_own_random_factor_but_the_first_round_the_interval_and_the_retry_period_have_none()
    {
        var randoms = new Queue<double>([1, 0.5, 0, 1, 0.5, 1, 1]);
        await using var harness = Harness.Create(failover => failover
            .AddLeaderLoop<ScriptedRound>(Harness.Election, TimeSpan.FromSeconds(60))
            .Services.AddSingleton(new RetryJitter(randoms.Dequeue)));
        var attempts = 0;
        harness.Script.Body = (_, _) => ++attempts == 1 ? Task.CompletedTask : throw new IOException();

        harness.ElectWithLongLease(term: 1);
        await harness.PassAsync(60, 0.5, 1.5, 4, 4, 12, 8);

        Assert.StartsWith(Failure, await harness.Driver.NextAsync(), StringComparison.Ordinal);
    }

    [Fact]
    public void An_application_gets_random_factors_from_one_half_to_one()
    {
        var failover = new ServiceCollection().AddFailover().AddLeaderLoop<ScriptedRound>(Harness.Election, TimeSpan.FromSeconds(1));
        using var services = failover.Services.BuildServiceProvider();
        var jitter = services.GetRequiredService<RetryJitter>();

        var delays = Enumerable.Range(0, 100).Select(_ => jitter.Apply(TimeSpan.FromSeconds(1)).TotalSeconds).ToHashSet();

        Assert.True(delays.Count > 1);
        Assert.All(delays, delay => Assert.InRange(delay, 0.5, 1));
    }

    [Fact]
    public async Task A_completed_round_ends_the_series_of_failures()
    {
        await using var harness = LoopHarness.Create(interval: 60);
        var attempts = 0;
        harness.Script.Body = (_, _) => ++attempts % 5 == 0 ? Task.CompletedTask : throw new IOException();

        harness.ElectWithLongLease(term: 1);
        await harness.PassAsync(1, 2, 4, 8, 60, 1, 2, 4, 8);
        await harness.WaitForDelayAsync(60);

        Assert.False(harness.Driver.HasCalls);
        Assert.Equal(2, harness.Logs.Of(1453).Count());
    }

    [Theory]
    [InlineData("constructor", "IOException")]
    [InlineData("timeout", "TaskCanceledException")]
    [InlineData("disposed dependency", "ObjectDisposedException")]
    [InlineData("disposal", "IOException")]
    public async Task Any_part_of_a_round_is_retried_after_at_least_a_second(string part, string exception)
    {
        await using var harness = LoopHarness.Create(interval: 0.01, loop: loop => loop.RetryPeriod = TimeSpan.FromSeconds(3));
        harness.Script.Creating = () => ThrowIn("constructor", new IOException());
        harness.Script.Disposing = () => ThrowIn("disposal", new IOException());
        harness.Script.Body = (_, _) =>
        {
            ThrowIn("timeout", new TaskCanceledException());
            ThrowIn("disposed dependency", new ObjectDisposedException("connection"));
            return Task.CompletedTask;
        };

        harness.ElectWithLongLease(term: 1);
        await harness.PassAsync(1, 1, 1);

        Assert.StartsWith(Failure + exception, await harness.Driver.NextAsync(), StringComparison.Ordinal);

        void ThrowIn(string failing, Exception error)
        {
            if (failing == part)
            {
                throw error;
            }
        }
    }

    [Fact]
    public async Task Without_a_retry_period_the_first_exception_is_the_failure_even_if_the_disposal_also_throws()
    {
        await using var harness = LoopHarness.Create(interval: 1, loop: loop => loop.RetryPeriod = TimeSpan.Zero);
        harness.Script.Body = (_, _) => throw new IOException("cause");
        harness.Script.Disposing = () => throw new InvalidOperationException("consequence");

        harness.ElectWithLongLease(term: 1);

        Assert.Equal($"{Failure}IOException: cause", await harness.Driver.NextAsync());
        Assert.Empty(harness.Logs.Of(1453));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_stale_term_is_never_retried(bool isWrapped)
    {
        await using var harness = LoopHarness.Create(interval: 1);
        Exception stale = new StaleTermException(1, 2);
        var error = isWrapped ? new AggregateException(new IOException(), new InvalidOperationException("saving", stale)) : stale;
        harness.Script.Body = (_, _) => throw error;

        harness.ElectWithLongLease(term: 1);

        Assert.StartsWith(Failure, await harness.Driver.NextAsync(), StringComparison.Ordinal);
        Assert.Empty(harness.Logs.Of(1453));
    }

    [Fact]
    public async Task A_release_does_not_wait_for_a_retry()
    {
        await using var harness = LoopHarness.Create(interval: 1);
        harness.Script.Body = (_, _) => throw new IOException();
        harness.ElectWithLongLease(term: 1);
        await harness.WaitForDelayAsync(1);

        harness.Orders.OnReleaseRequested(1, "handover");

        Assert.Equal("released orders 1", await harness.Driver.NextAsync());
        Assert.Empty(harness.Logs.Of(1202));
    }

    [Fact]
    public async Task An_outage_of_many_elections_is_summarized_as_a_warning_and_does_not_hide_their_failure()
    {
        const int count = 50;
        await using var harness = Harness.Create(failover => failover.AddPartitionSet("shards", count)
            .AddLeaderLoop<ScriptedRound>("shards", TimeSpan.FromSeconds(1))
            .AddLeaderLoop<ScriptedRound>(Harness.Election, TimeSpan.FromSeconds(1), loop => loop.RetryPeriod = TimeSpan.Zero));
        harness.Script.Body = (_, _) => throw new IOException();
        foreach (var election in harness.Registry.Elections.Where(election => election != harness.Orders))
        {
            election.OnLeadershipBegan(1, harness.GrantLongLease());
            await harness.Time.WaitForTimerAsync(TimeSpan.FromSeconds(1));
        }

        harness.ElectWithLongLease(term: 1);
        await harness.Logs.WaitForAsync(1202);
        harness.Time.Advance(RepeatedErrors.Window);

        Assert.Single(harness.Logs.Of(1453));
        Assert.Contains("in other elections (49)", Assert.Single(harness.Logs.Of(1454)), StringComparison.Ordinal);
        Assert.Empty(harness.Logs.Of(1451));
    }
}
