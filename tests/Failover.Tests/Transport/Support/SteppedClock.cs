using System.Threading.Channels;
using Microsoft.Extensions.Time.Testing;

namespace Failover.Tests.Transport;

/// <summary>A fake clock that advances by one known delay at a time, so that no other timeout expires by accident.</summary>
internal sealed class SteppedClock : FakeTimeProvider
{
    private readonly Channel<TimeSpan> _delays = Channel.CreateUnbounded<TimeSpan>();

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        var timer = base.CreateTimer(callback, state, dueTime, period);
        _delays.Writer.TryWrite(dueTime);
        return timer;
    }

    /// <summary>Waits until a timer of exactly that length has started, and lets it expire.</summary>
    public async Task PassAsync(TimeSpan delay)
    {
        while (await _delays.Reader.ReadAsync().SoonAsync() != delay)
        {
        }

        Advance(delay);
    }
}
