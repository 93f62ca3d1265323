using Failover.Leases;

namespace Failover.Tests.Leases;

/// <summary>A debugger that pauses the process does not end the leadership that is being debugged.</summary>
public sealed class BreakpointClockTests
{
    private static readonly TimeSpan Lease = TimeSpan.FromSeconds(2);

    private readonly PausedTime _time = new();
    private bool _isDebugged;

    [Fact]
    public void A_lease_survives_a_breakpoint_even_if_the_debugger_was_attached_later()
    {
        var clock = new BreakpointClock(_time, () => _isDebugged);
        var lease = new SessionLease(clock, clock.GetTimestamp() + clock.ToTimestampTicks(Lease), TimeSpan.Zero);
        _isDebugged = true;
        Assert.True(lease.IsValid);

        _time.Pass(TimeSpan.FromMinutes(5));

        Assert.True(lease.IsValid);
        Assert.Equal(Lease, lease.Remaining);
        for (var ticks = 0; ticks < 20; ticks++)
        {
            Assert.True(lease.IsValid);
            _time.PassAndTick(TimeSpan.FromMilliseconds(100));
        }

        Assert.False(lease.IsValid);
    }

    [Fact]
    public void Without_a_debugger_a_pause_counts()
    {
        var clock = new BreakpointClock(_time, () => _isDebugged);
        var lease = new SessionLease(clock, clock.GetTimestamp() + clock.ToTimestampTicks(Lease), TimeSpan.Zero);

        _time.Pass(Lease);

        Assert.False(lease.IsValid);
    }

    [Fact]
    public void Time_never_goes_back_when_the_debugger_is_attached_or_detached()
    {
        var clock = new BreakpointClock(_time, () => _isDebugged);
        var last = clock.GetTimestamp();
        for (var step = 0; step < 8; step++)
        {
            _isDebugged = !_isDebugged;
            _time.PassAndTick(TimeSpan.FromMilliseconds(step % 3 == 0 ? 5_000 : 50));
            Assert.InRange(clock.GetTimestamp(), last, long.MaxValue);
            last = clock.GetTimestamp();
        }
    }

    /// <summary>Time during which timers may stand still, as at a breakpoint.</summary>
    private sealed class PausedTime : TimeProvider
    {
        private long _now = 1;
        private TimerCallback? _tick;

        public override long TimestampFrequency => TimeSpan.TicksPerSecond;

        public override long GetTimestamp() => _now;

        public void Pass(TimeSpan time) => _now += time.Ticks;

        public void PassAndTick(TimeSpan time)
        {
            Pass(time);
            _tick?.Invoke(null);
        }

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            _tick = callback;
            return new Handle(this);
        }

        private sealed class Handle(PausedTime time) : ITimer
        {
            public bool Change(TimeSpan dueTime, TimeSpan period) => true;

            public void Dispose() => time._tick = null;

            public ValueTask DisposeAsync() => ValueTask.CompletedTask;
        }
    }
}
