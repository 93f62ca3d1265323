using System.Diagnostics.Metrics;
using Failover.Leaderships;
using Microsoft.Extensions.DependencyInjection;

namespace Failover.Tests.Leaderships.Loops;

/// <summary>The gauge <c>failover.round.longest_wait</c>.</summary>
public sealed class LongestWaitTests
{
    private static readonly TimeSpan Hour = TimeSpan.FromHours(1);

    [Fact]
    public async Task The_gauge_follows_the_oldest_waiting_round_and_is_0_while_none_waits()
    {
        await using var loop = new LimitedLoop(limit: 1);
        Assert.Empty(Collect(loop.Harness));
        var first = await loop.StartAsync(0);
        await loop.Harness.AdvanceAsync(1);
        AssertWait(loop, 0);

        await loop.QueueAsync(1);
        await loop.Harness.AdvanceAsync(4);
        AssertWait(loop, 4);
        await loop.QueueAsync(2);
        await loop.Harness.AdvanceAsync(2.5);
        AssertWait(loop, 6.5);

        first.End.SetResult();
        var second = await loop.NextAsync(1);
        AssertWait(loop, 2.5);
        second.End.SetResult();
        await loop.NextAsync(2);
        AssertWait(loop, 0);
    }

    [Fact]
    public async Task The_gauge_rises_beyond_the_progress_timeout_behind_a_round_that_reports()
    {
        await using var loop = new LimitedLoop(limit: 1);
        var round = await loop.StartAsync(0);
        await loop.QueueAsync(1);

        for (var item = 0; item < 5; item++)
        {
            await loop.Harness.AdvanceAsync(19);
            round.Leadership.ReportProgress();
        }

        AssertWait(loop, 95);
        Assert.False(loop.Harness.Driver.HasCalls);
    }

    [Fact]
    public async Task The_next_round_of_a_key_starts_a_new_wait()
    {
        await using var loop = new LimitedLoop(limit: 1, interval: 5);
        var first = await loop.StartAsync(0);
        await loop.QueueAsync(1);
        first.End.SetResult();
        await loop.NextAsync(1);

        await loop.Harness.PassAsync(5);
        await loop.WaitUntilQueuedAsync(0);
        await loop.Harness.AdvanceAsync(3);

        AssertWait(loop, 3);
    }

    [Fact]
    public async Task A_cancelled_wait_no_longer_counts()
    {
        await using var loop = new LimitedLoop(limit: 1);
        await loop.StartAsync(0);
        await loop.QueueAsync(1);
        await loop.Harness.AdvanceAsync(4);
        await loop.QueueAsync(2);
        await loop.Harness.AdvanceAsync(3);

        await loop.ReleaseAsync(1);
        AssertWait(loop, 3);

        loop[2].OnLeadershipEnded(1, "lease expired");
        await Eventually.TrueAsync(() => Collect(loop.Harness) is ["shards.* ScriptedRound 0"]);
    }

    [Fact]
    public async Task A_drained_member_reports_0_even_while_a_round_keeps_its_slot()
    {
        await using var loop = new LimitedLoop(limit: 1) { IgnoresLost = true };
        var stuck = await loop.StartAsync(0);
        await loop.QueueAsync(1);
        await loop.Harness.AdvanceAsync(4);

        loop[0].OnReleaseRequested(1, "drained");
        await loop.ReleaseAsync(1);
        AssertWait(loop, 0);

        stuck.End.SetResult();
        Assert.Equal("released shards.0 1", await loop.Harness.Driver.NextAsync());
        AssertWait(loop, 0);
    }

    [Fact]
    public async Task A_loop_without_a_limit_has_no_series()
    {
        await using var harness = LoopHarness.Create(interval: 1, SetTimeout);

        harness.ElectWithLongLease(term: 1);
        await Eventually.TrueAsync(() => harness.Script.MaxAtOnce == 1);

        Assert.Empty(Collect(harness));
    }

    [Fact]
    public async Task Each_loop_of_a_group_has_one_series_for_all_keys()
    {
        await using var harness = Harness.Create(failover => failover
            .AddElectionGroup("tenant", SetTimeout)
            .AddLeaderLoop<Import>("tenant", Hour, loop => loop.MaxConcurrency = 1)
            .AddLeaderLoop<Export>("tenant", Hour, loop => loop.MaxConcurrency = 2));

        await LeadKeyAsync(harness, "Acme", starting: 2);
        await LeadKeyAsync(harness, "Globex", starting: 1);
        await harness.AdvanceAsync(4);
        await LeadKeyAsync(harness, "Initech", starting: 0);
        await harness.AdvanceAsync(3);

        Assert.Equal(["tenant~* Export 3", "tenant~* Import 7"], Collect(harness));
    }

    [Fact]
    public async Task A_class_has_a_series_in_each_of_its_elections()
    {
        await using var harness = Harness.Create(
            failover => failover
                .AddElectionGroup("tenant", SetTimeout)
                .AddLeaderLoop<Import>("tenant", Hour, loop => loop.MaxConcurrency = 1)
                .AddLeaderLoop<Import>("ORDERS", Hour, loop => loop.MaxConcurrency = 1),
            SetTimeout);

        harness.ElectWithLongLease(term: 1);
        Assert.Equal("start 1", await harness.Script.NextAsync());
        await LeadKeyAsync(harness, "Acme", starting: 1);
        await LeadKeyAsync(harness, "Globex", starting: 0);
        await harness.AdvanceAsync(4);

        Assert.Equal(["orders Import 0", "tenant~* Import 4"], Collect(harness));
    }

    [Theory]
    [InlineData(1, 2)]
    [InlineData(2, 1)]
    public async Task Classes_with_the_same_name_share_a_series_that_shows_the_longer_wait(int firstLimit, int secondLimit)
    {
        await using var harness = Harness.Create(failover => failover
            .AddElectionGroup("tenant", SetTimeout)
            .AddLeaderLoop<Sync<Import>>("tenant", Hour, loop => loop.MaxConcurrency = firstLimit)
            .AddLeaderLoop<Sync<Export>>("tenant", Hour, loop => loop.MaxConcurrency = secondLimit));

        await LeadKeyAsync(harness, "Acme", starting: 2);
        await LeadKeyAsync(harness, "Globex", starting: 1);
        await harness.AdvanceAsync(4);

        Assert.Equal(["tenant~* Sync`1 4"], Collect(harness));
    }

    [Fact]
    public async Task Each_host_of_a_process_reports_its_own_rounds()
    {
        await using var busy = new LimitedLoop(limit: 1);
        await using var idle = new LimitedLoop(limit: 1);
        await busy.StartAsync(0);
        await busy.QueueAsync(1);
        await idle.StartAsync(2);

        await busy.Harness.AdvanceAsync(4);

        AssertWait(busy, 4);
        AssertWait(idle, 0);
    }

    /// <summary>Duplicate registrations would merge into one series, so only the cost of a collection shows such a leak.</summary>
    [Fact]
    public async Task Collecting_the_gauge_does_not_allocate_more_after_many_terms()
    {
        await using var loop = new LimitedLoop(limit: 1);
        await loop.StartAsync(0);
        var afterFirstTerm = MeasureAllocatedBytes(loop.Harness);

        for (var term = 1; term <= 100; term++)
        {
            await loop.ReleaseAsync(0, term);
            await loop.StartAsync(0, term + 1);
        }

        Assert.InRange(MeasureAllocatedBytes(loop.Harness), 1, afterFirstTerm);
    }

    private static void SetTimeout(ElectionOptions election) => election.ProgressTimeout = TimeSpan.FromSeconds(20);

    /// <summary>Leads a key, and waits until this many of its loops have started a round, and the others are queued.</summary>
    private static async Task LeadKeyAsync(Harness harness, string key, int starting)
    {
        var election = harness.Registry.Add(new ElectionKey("tenant", key));
        election.OnLeadershipBegan(term: 1, harness.GrantLongLease());
        for (var round = 0; round < starting; round++)
        {
            Assert.Equal("start 1", await harness.Script.NextAsync());
        }

        var loops = ((HeldLeadership)election.Leadership!).Progress!.Loops;
        await Eventually.TrueAsync(() => loops.Count(loop => loop.IsWaitingForSlot) == loops.Count - starting);
    }

    private static void AssertWait(LimitedLoop loop, double seconds) =>
        Assert.Equal([$"shards.* ScriptedRound {seconds}"], Collect(loop.Harness));

    /// <summary>Returns each series of the host as its election, its class and its value.</summary>
    private static List<string> Collect(Harness harness)
    {
        List<string> series = [];
        using var listener = Listen(harness);
        listener.SetMeasurementEventCallback<double>((_, value, tags, _) =>
        {
            Assert.Equal(["failover.cluster", "failover.election", "failover.round"], tags.ToArray().Select(tag => tag.Key));
            series.Add($"{tags[1].Value} {tags[2].Value} {value}");
        });
        listener.RecordObservableInstruments();
        return [.. series.Order(StringComparer.Ordinal)];
    }

    private static long MeasureAllocatedBytes(Harness harness)
    {
        using var listener = Listen(harness);

        // The first collection also allocates for types that are initialized once.
        listener.RecordObservableInstruments();
        var before = GC.GetAllocatedBytesForCurrentThread();
        listener.RecordObservableInstruments();
        return GC.GetAllocatedBytesForCurrentThread() - before;
    }

    private static MeterListener Listen(Harness harness)
    {
        var factory = harness.Services.GetRequiredService<IMeterFactory>();
        var listener = new MeterListener();
        listener.InstrumentPublished = (instrument, _) =>
        {
            if (instrument.Meter.Scope == factory && instrument is { Name: "failover.round.longest_wait", Unit: "s" })
            {
                listener.EnableMeasurementEvents(instrument);
            }
        };
        listener.Start();
        return listener;
    }

    private sealed class Import(ServiceScript script) : ILeaderRound
    {
        public Task RunAsync(Leadership leadership, CancellationToken lost) => script.RunAsync(leadership, lost);
    }

    private sealed class Export(ServiceScript script) : ILeaderRound
    {
        public Task RunAsync(Leadership leadership, CancellationToken lost) => script.RunAsync(leadership, lost);
    }

    private sealed class Sync<TItem>(ServiceScript script) : ILeaderRound
    {
        public Task RunAsync(Leadership leadership, CancellationToken lost) => script.RunAsync(leadership, lost);
    }
}
