using System.Diagnostics.Metrics;
using Failover.Leaderships;
using Failover.Leases;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.Metrics.Testing;
using Microsoft.Extensions.Time.Testing;

namespace Failover.Tests.Leaderships.Services;

/// <summary>When a term misses its progress deadline, and what the member then reports.</summary>
public sealed class ProgressTimeoutTests
{
    private const string Miss = "resign orders 1 ServiceFailed: leader service reported no progress for 20 s";

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(20);
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    [Theory]
    [InlineData(ServiceFailureAction.ResignAndQuarantine)]
    [InlineData(ServiceFailureAction.Restart)]
    [InlineData(ServiceFailureAction.StopHost)]
    public async Task A_miss_resigns_as_a_service_failure_whatever_the_failure_action(ServiceFailureAction action)
    {
        await using var harness = Create(action);
        using var failures = new MetricCollector<long>(
            harness.Services.GetRequiredService<IMeterFactory>(), "Failover", "failover.service.failures");
        harness.ElectWithLongLease(term: 1);

        await harness.Time.PassAsync(Timeout);

        Assert.Equal(Miss, await harness.Driver.NextAsync());
        await harness.Logs.WaitForAsync(1215, "ReportProgress was not called within ProgressTimeout");
        Assert.Single(failures.GetMeasurementSnapshot(), measurement => measurement.Value == 1);
        Assert.False(harness.Lifetime.StopRequested.IsCompleted);
    }

    [Fact]
    public async Task A_report_restarts_the_deadline_even_in_an_election_without_services()
    {
        await using var harness = Harness.Create(configure: options => options.ProgressTimeout = Timeout);
        var leadership = harness.ElectWithLongLease(term: 1);

        harness.Time.Advance(Timeout - Second);
        leadership.ReportProgress();
        harness.Time.Advance(Second);

        await AssertMissedOnlyAfterAsync(harness, Timeout - Second);
    }

    [Fact]
    public async Task A_service_that_has_returned_misses_the_deadline()
    {
        await using var harness = Create();
        harness.Script.Body = (_, _) => Task.CompletedTask;

        await harness.ElectWithLongLease(term: 1).ServicesEnded.SoonAsync();

        await AssertMissedOnlyAfterAsync(harness, Timeout);
    }

    [Theory]
    [InlineData(false, "; ScriptedService failed: IOException: Password=(hidden)")]
    [InlineData(true, "")]
    public async Task A_restart_keeps_the_deadline_and_a_miss_quotes_an_exception_since_the_last_report(bool reports, string quote)
    {
        await using var harness = Create(ServiceFailureAction.Restart);
        var runs = 0;
        harness.Script.Body = (leadership, lost) =>
            Interlocked.Increment(ref runs) == 1 ? throw new IOException("Password=secret") : ServiceScript.UntilLost(leadership, lost);
        var held = harness.ElectWithLongLease(term: 1);
        await harness.Time.WaitForTimerAsync(Second);
        if (reports)
        {
            held.ReportProgress();
        }

        harness.Time.Advance(Second);
        await Eventually.TrueAsync(() => runs == 2);
        harness.Time.Advance(Timeout - Second);

        Assert.Equal(Miss + quote, await harness.Driver.NextAsync());
    }

    [Fact]
    public async Task A_service_of_an_earlier_term_is_named_and_its_reports_do_not_count()
    {
        await using var harness = Create();
        var mayEnd = new TaskCompletionSource();
        harness.Script.Body = (_, _) => mayEnd.Task;
        var earlier = harness.ElectWithLongLease(term: 1);
        await Eventually.TrueAsync(() => harness.Script.MaxAtOnce == 1);
        harness.ElectWithLongLease(term: 2);

        harness.Time.Advance(Timeout - Second);
        earlier.ReportProgress();
        harness.Time.Advance(Second);

        Assert.Equal(
            "resign orders 2 ServiceFailed: leader service ScriptedService is still running from an earlier term",
            await harness.Driver.NextAsync());
        mayEnd.SetResult();
    }

    [Fact]
    public async Task ApplicationStopping_restarts_the_deadline_once()
    {
        await using var harness = Create();
        harness.ElectWithLongLease(term: 1);
        await harness.Time.WaitForTimerAsync(Timeout);
        harness.Time.Advance(Timeout - Second);

        harness.Lifetime.Signal();

        await AssertMissedOnlyAfterAsync(harness, Timeout);
    }

    [Fact]
    public async Task A_blocked_ApplicationStopping_callback_prevents_neither_that_restart_nor_the_miss()
    {
        await using var harness = Create();
        using var mayReturn = new ManualResetEventSlim();
        harness.ElectWithLongLease(term: 1);
        harness.Lifetime.ApplicationStopping.Register(() => mayReturn.Wait(Eventually.Limit));
        var stopping = Task.Run(harness.Lifetime.Signal, TestContext.Current.CancellationToken);
        await Eventually.TrueAsync(() => harness.Lifetime.ApplicationStopping.IsCancellationRequested);

        await harness.Time.PassAsync(Timeout);

        await AssertMissedOnlyAfterAsync(harness, Timeout);
        mayReturn.Set();
        await stopping.SoonAsync();
    }

    [Fact]
    public async Task Time_in_which_the_clock_of_the_lease_was_paused_does_not_count()
    {
        await using var harness = Create();
        var leaseClock = new FakeTimeProvider();
        harness.Elect(term: 1, new SessionLease(leaseClock, leaseClock.GetTimestampIn(TimeSpan.FromDays(1)), Harness.Margin));

        await harness.Time.PassAsync(Timeout);
        await harness.Time.WaitForTimerAsync(Timeout);

        Assert.False(harness.Driver.HasCalls);
        leaseClock.Advance(Timeout);
        harness.Time.Advance(Timeout);
        Assert.Equal(Miss, await harness.Driver.NextAsync());
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Monitoring_ends_without_a_miss_when_a_stop_is_requested_or_the_lease_expires(bool isRequested)
    {
        await using var harness = Create();
        var (monitor, lease) = (harness.Orders.Progress!, harness.Grant());
        var leadership = new HeldLeadership(Harness.Election, 1, lease, harness.Watchdog)
        {
            Owner = new Failover.Testing.FakeElection(Harness.Election),
            Progress = monitor.CreateDeadline(lease),
        };
        var monitoring = monitor.MonitorAsync(leadership);

        if (isRequested)
        {
            leadership.RequestStop();
        }
        else
        {
            harness.Time.Advance(Timeout);
        }

        await monitoring.SoonAsync();
        Assert.False(harness.Driver.HasCalls);
    }

    [Fact]
    public async Task Each_partition_has_its_own_deadline_and_many_misses_are_summarized()
    {
        const int count = 200;
        await using var harness = Harness.Create(failover =>
            failover.AddPartitionedLeaderService<ScriptedService>("shards", count, options => options.ProgressTimeout = Timeout));
        var lease = new SessionLease(harness.Time, harness.Time.GetTimestampIn(TimeSpan.FromDays(1)), Harness.Margin);
        foreach (var election in harness.Registry.Elections)
        {
            election.OnLeadershipBegan(1, lease);
        }

        harness.Time.Advance(Timeout - Second);
        harness.Registry.Get("shards.7").Leadership!.ReportProgress();

        // Without the test's synchronization context, each miss is handled within its timer's callback.
        await Task.Run(() => harness.Time.Advance(Second), TestContext.Current.CancellationToken);

        for (var miss = 1; miss < count; miss++)
        {
            Assert.Matches(@"^resign shards\.(?!7 )\d+ 1 ServiceFailed", await harness.Driver.NextAsync());
        }

        harness.Time.Advance(RepeatedErrors.Window);
        Assert.False(harness.Driver.HasCalls);
        Assert.Single(harness.Logs.Of(1215));
        Assert.Contains("in other elections (198)", Assert.Single(harness.Logs.Of(1216)), StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_timer_of_the_deadline_ends_with_its_term()
    {
        await using var harness = Create();
        harness.ElectWithLongLease(term: 1);
        await harness.Time.WaitForTimerAsync(Timeout);

        harness.Orders.OnReleaseRequested(1, "handover");

        await Eventually.TrueAsync(() => !harness.Time.HasTimer(Timeout));
    }

    [Fact]
    public async Task A_report_allocates_nothing()
    {
        await using var harness = Create();
        var clock = BootTimeProvider.Instance;
        harness.Elect(term: 1, new SessionLease(clock, clock.GetTimestampIn(TimeSpan.FromDays(1)), Harness.Margin));
        var leadership = harness.Orders.Leadership!;
        leadership.ReportProgress();

        var before = GC.GetAllocatedBytesForCurrentThread();
        leadership.ReportProgress();

        Assert.Equal(before, GC.GetAllocatedBytesForCurrentThread());
    }

    private static Harness Create(ServiceFailureAction action = ServiceFailureAction.ResignAndQuarantine) => Harness.Create(
        failover => failover.AddLeaderService<ScriptedService>(Harness.Election).Services.AddMetrics(),
        options => (options.ProgressTimeout, options.ServiceFailureAction) = (Timeout, action));

    private static async Task AssertMissedOnlyAfterAsync(Harness harness, TimeSpan remaining)
    {
        await harness.Time.WaitForTimerAsync(remaining);
        Assert.False(harness.Driver.HasCalls);
        harness.Time.Advance(remaining);
        Assert.Equal(Miss, await harness.Driver.NextAsync());
    }
}
