using Failover.Transport;
using Microsoft.Extensions.Time.Testing;

namespace Failover.Tests.Transport;

public sealed class PoolAwareTimeoutTests
{
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(1);

    private readonly FakeTimeProvider _time = new();
    private readonly Queue<Action> _pool = [];

    [Theory]
    [InlineData(0, 10_000, 0)]
    [InlineData(100, 10_000, 100)]
    [InlineData(1_100, 10_000, PoolAwareTimeout.MaxProbes * 1_100)]
    [InlineData(5_000, 10_000, 10_000)]
    [InlineData(5_000, 0, 0)]
    public void The_extension_follows_the_delay_of_the_pool(int delayMs, int maxMs, int expectedMs)
    {
        using var operation = new CancellationTokenSource();
        using var timeout = new PoolAwareTimeout(operation, Limit, TimeSpan.FromMilliseconds(maxMs), _time) { Enqueue = _pool.Enqueue };
        _time.Advance(Limit);
        var elapsedAt = _time.GetTimestamp();

        RunProbes(TimeSpan.FromMilliseconds(delayMs), operation);

        Assert.True(operation.IsCancellationRequested);
        Assert.Equal(TimeSpan.FromMilliseconds(expectedMs), _time.GetElapsedTime(elapsedAt));
    }

    [Fact]
    public void An_operation_that_ends_during_the_extension_is_not_cancelled()
    {
        using var operation = new CancellationTokenSource();
        using (new PoolAwareTimeout(operation, Limit, 10 * Limit, _time) { Enqueue = _pool.Enqueue })
        {
            _time.Advance(Limit);
            Assert.Single(_pool);
        }

        RunProbes(Limit, operation);

        Assert.False(operation.IsCancellationRequested);
    }

    private void RunProbes(TimeSpan delay, CancellationTokenSource operation)
    {
        while (_pool.TryDequeue(out var probe))
        {
            _time.Advance(delay);
            Assert.False(operation.IsCancellationRequested);
            probe();
        }
    }
}
