using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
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
        var hasFired = new StrongBox<bool>();
        var inner = base.CreateTimer(
            argument =>
            {
                Volatile.Write(ref hasFired.Value, true);
                callback(argument);
            },
            state,
            dueTime,
            period);
        var timer = new StartedTimer(inner, dueTime, period, hasFired);
        _created.Enqueue(timer);
        _timers.Writer.TryWrite(timer);
        return timer;
    }

    /// <summary>Returns whether a timer was created with exactly this due time, and has neither expired nor been disposed.</summary>
    /// <remarks>A delay that expires before <c>Task.Delay</c> has returned is disposed only later, and must not be passed twice.</remarks>
    public bool HasTimer(TimeSpan dueTime) => _created.Any(timer => timer.DueTime == dueTime && !timer.IsDisposed && !timer.IsExpired);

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

    private sealed class StartedTimer(ITimer inner, TimeSpan dueTime, TimeSpan period, StrongBox<bool> hasFired) : ITimer
    {
        private volatile bool _isDisposed;
        private volatile bool _firesOnce = period == Timeout.InfiniteTimeSpan;

        public TimeSpan DueTime => dueTime;

        public bool IsDisposed => _isDisposed;

        public bool IsExpired => _firesOnce && Volatile.Read(ref hasFired.Value);

        public bool Change(TimeSpan dueTime, TimeSpan period)
        {
            _firesOnce = false;
            return inner.Change(dueTime, period);
        }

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
