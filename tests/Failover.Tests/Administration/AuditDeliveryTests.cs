using Failover.Administration;
using Failover.Audit;
using Failover.Diagnostics;
using Failover.Elections;
using Failover.Membership;
using Failover.Serialization;
using Failover.Sessions;
using Failover.Storage;

namespace Failover.Tests.Administration;

/// <summary>An audit sink that throws, hangs or ignores cancellation is logged, loses no record, and does not block the shutdown.</summary>
public sealed class AuditDeliveryTests : IAuditSink, IDisposable
{
    private readonly ManualTime _time = new();
    private readonly LogRecorder _logs = new();
    private readonly CancellationTokenSource _stopping = new();
    private Func<CancellationToken, Task> _write = _ => Task.CompletedTask;
    private int _calls;
    private long _last;

    public void Dispose()
    {
        _stopping.Dispose();
        _logs.Dispose();
    }

    [Fact]
    public async Task A_sink_that_throws_is_retried_with_backoff_and_gets_its_records()
    {
        _write = _ => _calls <= 2 ? throw new IOException("broken") : Task.CompletedTask;
        var running = Start();

        await _time.PassAsync(TimeSpan.FromSeconds(1));
        await _time.PassAsync(TimeSpan.FromSeconds(2));
        await Eventually.TrueAsync(() => _last > 0);
        await _stopping.CancelAsync();
        await running.SoonAsync();

        Assert.Equal([1520, 1520], _logs.TakeIds());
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
        var (feed, machine) = (new ClusterFeed(), new ClusterStateMachine());
        machine.Applied += (state, _) => feed.State = state;
        var session = new SessionState { Id = new SessionId("a", 1), Process = Guid.Empty };
        var entry = new LogEntry("a", DateTimeOffset.UnixEpoch, [new Command.OpenSession(session)]);
        machine.Apply(new LogPosition(1, 1), CoreCodec.Encode(entry));
        Assert.NotEmpty(feed.State.Audit.Records);
        return new AuditDelivery(this, feed, _time, _logs).RunAsync(_stopping.Token);
    }
}
