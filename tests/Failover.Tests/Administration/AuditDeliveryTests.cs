using System.Diagnostics.Metrics;
using Failover.Administration;
using Failover.Audit;
using Failover.Diagnostics;
using Failover.Elections;
using Failover.Membership;
using Failover.Serialization;
using Failover.Sessions;
using Failover.Storage;
using Microsoft.Extensions.DependencyInjection;

namespace Failover.Tests.Administration;

/// <summary>An audit sink that throws, hangs or ignores cancellation is logged, loses no record, and does not block the shutdown.</summary>
public sealed class AuditDeliveryTests : IAuditSink, IDisposable
{
    private readonly ManualTime _time = new();
    private readonly LogRecorder _logs = new();
    private readonly CancellationTokenSource _stopping = new();
    private readonly ServiceProvider _provider = new ServiceCollection().AddMetrics().BuildServiceProvider();
    private readonly MeterListener _listener = new();
    private readonly FailoverMetrics _metrics;
    private readonly ClusterFeed _feed = new();
    private int _failing;
    private Func<CancellationToken, Task> _write = _ => Task.CompletedTask;
    private int _calls;
    private long _last;

    public AuditDeliveryTests()
    {
        var factory = _provider.GetRequiredService<IMeterFactory>();
        _metrics = new FailoverMetrics(() => null, factory);
        _listener.InstrumentPublished = (instrument, listener) =>
        {
            if (instrument.Name == "failover.audit_sink.failing" && instrument.Meter.Scope == factory)
            {
                listener.EnableMeasurementEvents(instrument);
            }
        };
        _listener.SetMeasurementEventCallback<int>((_, change, _, _) => Interlocked.Add(ref _failing, change));
        _listener.Start();
    }

    public void Dispose()
    {
        _listener.Dispose();
        _metrics.Dispose();
        _provider.Dispose();
        _stopping.Dispose();
        _logs.Dispose();
    }

    [Fact]
    public async Task A_sink_that_throws_is_retried_with_backoff_and_gets_its_records()
    {
        _write = _ => _calls <= 2 ? throw new IOException("broken") : Task.CompletedTask;
        var running = Start();

        await _time.PassAsync(TimeSpan.FromSeconds(1));
        await _time.WaitForTimerAsync(TimeSpan.FromSeconds(2));
        Assert.Equal(1, _failing);
        _time.Advance(TimeSpan.FromSeconds(2));
        await Eventually.TrueAsync(() => _last > 0);
        await _stopping.CancelAsync();
        await running.SoonAsync();

        Assert.Equal([1520, 1520], _logs.TakeIds());
        Assert.Equal(0, _failing);
    }

    [Fact]
    public async Task A_new_history_is_delivered_although_its_first_write_fails()
    {
        _last = 50;
        var running = Start();
        var first = _feed.State;
        _feed.State = first with { Origin = "old", Audit = AuditHistories.Create("old", 51) };
        _feed.Signal();
        await Eventually.TrueAsync(() => _last == 51);

        _write = _ => _calls == 2 ? throw new IOException("broken") : Task.CompletedTask;
        _feed.State = first with { Origin = "new", Audit = AuditHistories.Create("new", 3) };
        _feed.Signal();
        await _time.PassAsync(TimeSpan.FromSeconds(1));
        await Eventually.TrueAsync(() => _last == 3);
        await _stopping.CancelAsync();
        await running.SoonAsync();

        Assert.Equal([1522, 1520], _logs.TakeIds());
    }

    [Fact]
    public async Task A_sink_that_keeps_throwing_is_not_called_after_the_stop()
    {
        _write = _ => throw new IOException("broken");
        var running = Start();
        await _logs.WaitForAsync(1520);

        await _stopping.CancelAsync();
        await running.SoonAsync();

        Assert.Equal(1, _calls);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_hung_sink_is_logged_and_does_not_block_the_stop(bool observesCancellation)
    {
        _write = token => Task.Delay(Timeout.InfiniteTimeSpan, _time, observesCancellation ? token : CancellationToken.None);
        var running = Start();
        await Eventually.TrueAsync(() => _calls == 1);

        _time.Advance(TimeSpan.FromMinutes(1));
        Assert.Equal(1, _failing);
        await _stopping.CancelAsync();
        await (observesCancellation ? Task.CompletedTask : _time.PassAsync(SupervisedLoop.StopTimeout));
        await running.SoonAsync();

        Assert.Equal(observesCancellation ? [1421] : [1421, 1422], _logs.TakeIds());
    }

    ValueTask<long> IAuditSink.ReadLastNumberAsync(CancellationToken cancellationToken) => ValueTask.FromResult(_last);

    async ValueTask IAuditSink.WriteAsync(IReadOnlyList<AuditRecord> records, CancellationToken cancellationToken)
    {
        Interlocked.Increment(ref _calls);
        await _write(cancellationToken);
        _last = records[^1].Number;
    }

    private Task Start()
    {
        var (feed, machine) = (_feed, new ClusterStateMachine());
        machine.Applied += (state, _) => feed.State = state;
        var session = new SessionState { Id = new SessionId("a", 1), Process = Guid.Empty };
        var entry = new LogEntry("a", DateTimeOffset.UnixEpoch, [new Command.OpenSession(session)]);
        machine.Apply(new LogPosition(1, 1), CoreCodec.Encode(entry));
        Assert.NotEmpty(feed.State.Audit.Records);
        return new AuditDelivery(this, feed, _ => true, _metrics, _time, _logs).RunAsync(_stopping.Token);
    }
}
