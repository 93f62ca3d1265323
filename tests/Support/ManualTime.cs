using System.Collections.Concurrent;
using System.Threading.Channels;
using Microsoft.Extensions.Time.Testing;

namespace Failover.TestSupport;

/// <summary>A fake clock that can advance by one known delay at a time, so that no other timeout expires by accident.</summary>
internal sealed class ManualTime : FakeTimeProvider
{
    private readonly Channel<StartedTimer> _timers = Channel.CreateUnbounded<StartedTimer>();
    private readonly ConcurrentQueue<StartedTimer> _created = new();

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        var timer = new StartedTimer(base.CreateTimer(callback, state, dueTime, period), dueTime);
        _created.Enqueue(timer);
        _timers.Writer.TryWrite(timer);
        return timer;
    }

    /// <summary>Returns whether a timer was created with exactly this due time, and has not been disposed.</summary>
    public bool HasTimer(TimeSpan dueTime) => _created.Any(timer => timer.DueTime == dueTime && !timer.IsDisposed);

    /// <summary>Waits until a timer with exactly this due time is running, and lets it expire.</summary>
    public async Task PassAsync(TimeSpan dueTime)
    {
        await WaitForTimerAsync(dueTime);
        Advance(dueTime);
    }

    /// <summary>Waits until a timer with exactly this due time is running.</summary>
    /// <remarks>Disposed timers are skipped, because an earlier operation may have had the same timeout.</remarks>
    public async Task WaitForTimerAsync(TimeSpan dueTime)
    {
        StartedTimer timer;
        do
        {
            timer = await _timers.Reader.ReadAsync().SoonAsync();
        }
        while (timer.DueTime != dueTime || timer.IsDisposed);
    }

    private sealed class StartedTimer(ITimer inner, TimeSpan dueTime) : ITimer
    {
        private volatile bool _isDisposed;

        public TimeSpan DueTime => dueTime;

        public bool IsDisposed => _isDisposed;

        public bool Change(TimeSpan dueTime, TimeSpan period) => inner.Change(dueTime, period);

        public void Dispose()
        {
            _isDisposed = true;
            inner.Dispose();
        }

        public ValueTask DisposeAsync()
        {
            _isDisposed = true;
            return inner.DisposeAsync();
        }
    }
}
