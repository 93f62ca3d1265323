using System.Collections.Concurrent;
using System.Diagnostics.Metrics;
using Failover.Diagnostics;
using Microsoft.Extensions.DependencyInjection;

namespace Failover.Tests.Leaderships.Loops;

/// <summary>The instruments <c>failover.round.*</c>.</summary>
public sealed class RoundMetricsTests : IDisposable
{
    private readonly MeterListener _listener = new();
    private readonly ConcurrentQueue<string> _measurements = [];

    [Fact]
    public async Task Each_attempt_is_timed_without_its_wait_and_only_a_completion_sets_the_gauge()
    {
        await using var loop = new LimitedLoop(limit: 1);
        Listen(loop.Harness);
        var first = await loop.StartAsync(0);
        await loop.QueueAsync(1);
        await loop.Harness.AdvanceAsync(7);
        first.End.SetResult();
        var second = await loop.NextAsync(1);
        var completedAt = loop.Harness.Time.GetUtcNow().ToUnixTimeSeconds();

        await loop.Harness.AdvanceAsync(2);
        second.End.SetException(new IOException());

        await AssertMeasuredAsync(
            "failover.round.duration 7 shards.* ScriptedRound completed",
            $"failover.round.last_completed {completedAt} shards.* ScriptedRound",
            "failover.round.duration 2 shards.* ScriptedRound failed");
    }

    [Theory]
    [InlineData(false, false, "0 orders ScriptedRound stopped")]
    [InlineData(false, true, "0 orders ScriptedRound stopped")]
    [InlineData(true, false, "20 orders ScriptedRound failed")]
    [InlineData(true, true, "20 orders ScriptedRound failed")]
    public async Task A_stop_decides_the_result_whether_the_round_returns_or_throws(bool isMissed, bool throws, string expected)
    {
        await using var harness = LoopHarness.Create(interval: 1, election => election.ProgressTimeout = TimeSpan.FromSeconds(20));
        Listen(harness);
        harness.Script.Body = (leadership, lost) => throws ? ServiceScript.UntilLost(leadership, lost) : lost.CancelledAsync();
        harness.ElectWithLongLease(term: 1);
        await Eventually.TrueAsync(() => harness.Script.MaxAtOnce == 1);
        if (isMissed)
        {
            await harness.AdvanceAsync(20);
            await harness.Driver.NextAsync();
        }

        harness.Orders.OnReleaseRequested(1, "test");

        Assert.Equal("released orders 1", await harness.Driver.NextAsync());
        await AssertMeasuredAsync($"failover.round.duration {expected}");
    }

    [Fact]
    public async Task A_handover_that_outlasts_the_progress_timeout_still_stops_its_round()
    {
        await using var loop = new LimitedLoop(limit: 1) { IgnoresLost = true };
        Listen(loop.Harness);
        var round = await loop.StartAsync(0);
        loop[0].OnReleaseRequested(1, "handover");

        await loop.Harness.AdvanceAsync(25);
        round.End.SetResult();

        await AssertMeasuredAsync("failover.round.duration 25 shards.* ScriptedRound stopped");
    }

    [Fact]
    public async Task The_keys_of_a_group_share_their_series()
    {
        await using var harness = Harness.Create();
        Listen(harness);

        harness.Services.GetRequiredService<FailoverMetrics>().RoundEnded(
            new ElectionKey("tenant", "Acme").Election, null, "Import", RoundResult.Completed, TimeSpan.Zero, harness.Time);

        await AssertMeasuredAsync(
            "failover.round.duration 0 tenant~* Import completed",
            $"failover.round.last_completed {harness.Time.GetUtcNow().ToUnixTimeSeconds()} tenant~* Import");
    }

    [Fact]
    public void Without_a_listener_a_round_builds_no_tags()
    {
        using var metrics = new FailoverMetrics(() => null, new UnobservedMeters());
        var partition = new PartitionSet("shards", 2)[0];
        Record();

        var before = GC.GetAllocatedBytesForCurrentThread();
        Record();

        Assert.Equal(before, GC.GetAllocatedBytesForCurrentThread());

        void Record() =>
            metrics.RoundEnded("shards.0", partition, "Import", RoundResult.Completed, TimeSpan.Zero, TimeProvider.System);
    }

    public void Dispose() => _listener.Dispose();

    private void Listen(Harness harness)
    {
        var factory = harness.Services.GetRequiredService<IMeterFactory>();
        _listener.InstrumentPublished = (instrument, listener) =>
        {
            if (instrument.Meter.Scope == factory && instrument.Name.StartsWith("failover.round.", StringComparison.Ordinal))
            {
                listener.EnableMeasurementEvents(instrument);
            }
        };
        _listener.SetMeasurementEventCallback<double>(OnMeasured);
        _listener.SetMeasurementEventCallback<long>(OnMeasured);
        _listener.Start();
    }

    private void OnMeasured<T>(Instrument instrument, T value, ReadOnlySpan<KeyValuePair<string, object?>> tags, object? state)
    {
        string[] names = ["failover.cluster", "failover.election", "failover.round", "failover.round.result"];
        var all = tags.ToArray();
        _measurements.Enqueue(all.Select(tag => tag.Key).SequenceEqual(names.Take(all.Length))
            ? $"{instrument.Name} {value} {string.Join(' ', all.Skip(1).Select(tag => tag.Value))}"
            : $"unexpected tags: {string.Join(' ', all)}");
    }

    private async Task AssertMeasuredAsync(params string[] expected)
    {
        await Eventually.TrueAsync(() => _measurements.Count >= expected.Length);
        Assert.Equal(expected, _measurements);
    }

    /// <summary>Renames the meter, because other tests listen to <c>Failover</c> in the whole process.</summary>
    private sealed class UnobservedMeters : IMeterFactory
    {
        public Meter Create(MeterOptions options) => new($"Unobserved.{options.Name}");

        public void Dispose()
        {
        }
    }
}
