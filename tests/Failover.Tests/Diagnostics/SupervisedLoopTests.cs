using Failover.Diagnostics;
using Failover.Shared;
using Microsoft.Extensions.Logging;

namespace Failover.Tests.Diagnostics;

public sealed class SupervisedLoopTests : IDisposable
{
    private readonly ManualTime _time = new();
    private readonly LogRecorder _logs = new();
    private int _calls;

    public void Dispose() => _logs.Dispose();

    [Fact]
    public async Task Failures_back_off_until_a_call_succeeds_and_the_stop_ends_the_backoff()
    {
        // Neither exception means that the loop was stopped or has timed out.
        var running = Create(_ => _calls == 8 ? Task.CompletedTask : _calls % 2 == 0
            ? throw new TimeoutException("broken")
            : throw new OperationCanceledException("broken")).Start();

        foreach (var seconds in new[] { 1, 2, 4, 8, 16, 30, 30, 1 })
        {
            Assert.Equal($"The background service 'test' failed. Retrying in {seconds} s.", (await _logs.NextAsync(1420)).Message);
            await _time.PassAsync(TimeSpan.FromSeconds(seconds));
        }

        await _logs.NextAsync(1420);
        await running.DisposeAsync().AsTask().SoonAsync();
        Assert.Equal(10, _calls);
    }

    [Fact]
    public async Task A_hung_call_is_logged_once_and_cancelled_by_the_stop()
    {
        var running = Create(token => Task.Delay(Timeout.InfiniteTimeSpan, _time, token)).Start();
        await Eventually.TrueAsync(() => _calls == 1);

        _time.Advance(TimeSpan.FromMinutes(10));
        await running.DisposeAsync().AsTask().SoonAsync();

        Assert.Equal([1421], _logs.TakeIds());
        Assert.Equal(1, _calls);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_call_that_ignores_the_stop_is_abandoned(bool blocksItsThread)
    {
        var release = new TaskCompletionSource();
        var running = Create(_ => blocksItsThread ? Task.FromResult(release.Task.Wait(Eventually.Limit, CancellationToken.None)) : release.Task)
            .Start();
        await Eventually.TrueAsync(() => _calls == 1);

        var stop = running.DisposeAsync().AsTask();
        await _time.PassAsync(SupervisedLoop.StopTimeout);
        await stop.SoonAsync();

        Assert.Equal([1422], _logs.TakeIds());
        release.SetResult();
    }

    [Fact]
    public async Task Waiting_for_work_is_no_hang_and_the_loop_ends_with_the_work()
    {
        var hasWork = new TaskCompletionSource<bool>();
        var loop = new SupervisedLoop("test", _ => throw new InvalidOperationException(), _time, _logs)
        {
            WaitForWork = _ =>
            {
                Interlocked.Increment(ref _calls);
                return new ValueTask<bool>(hasWork.Task);
            },
        }.RunAsync(TestContext.Current.CancellationToken);
        await Eventually.TrueAsync(() => _calls == 1);

        _time.Advance(TimeSpan.FromHours(1));
        hasWork.SetResult(false);

        await loop.SoonAsync();
        Assert.Empty(_logs.Entries);
    }

    [Fact]
    public async Task A_logger_that_throws_on_a_failure_a_hang_and_an_abandoned_call_does_not_end_the_loop()
    {
        _logs.Logged += _ => throw new IOException("the disk is full");
        var release = new TaskCompletionSource();
        var running = Create(_ => _calls == 1 ? throw new TimeoutException("broken") : release.Task).Start();

        await _time.PassAsync(TimeSpan.FromSeconds(1));
        await Eventually.TrueAsync(() => _calls == 2);
        _time.Advance(TimeSpan.FromMinutes(10));
        var stop = running.DisposeAsync().AsTask();
        await _time.PassAsync(SupervisedLoop.StopTimeout);
        await stop.SoonAsync();

        Assert.Equal([1420, 1421, 1422], _logs.TakeIds());
        release.SetResult();
    }

    private SupervisedLoop Create(Func<CancellationToken, Task> work) => new(
        "test",
        token =>
        {
            Interlocked.Increment(ref _calls);
            return work(token);
        },
        _time,
        new GuardedLogger(new LoggerFactory([_logs]), "test"));
}
