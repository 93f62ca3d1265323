using Failover.Cli.Http;
using Microsoft.Extensions.Time.Testing;

namespace Failover.Cli.Tests.Support;

/// <summary>
/// A clock that advances only while the CLI sleeps between polls or retries, so a slow response never causes a timeout or a hedged read.
/// Its date is fixed. A test in which a member hangs, or the CLI sleeps for a second or more, needs a clock that it advances itself.
/// </summary>
internal sealed class PollingClock : TimeProvider
{
    private readonly FakeTimeProvider _elapsed = new();

    public override long TimestampFrequency => _elapsed.TimestampFrequency;

    public override long GetTimestamp() => _elapsed.GetTimestamp();

    public override DateTimeOffset GetUtcNow() => FakeCluster.Now;

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        if (state is CancellationTokenSource || dueTime >= HedgedRead.HedgingDelay)
        {
            return _elapsed.CreateTimer(callback, state, dueTime, period);
        }

        // The sleep takes real time, because some tests poll a real member.
        return base.CreateTimer(Wake, state, dueTime, period);

        void Wake(object? sleeper)
        {
            _elapsed.Advance(dueTime);
            callback(sleeper);
        }
    }
}
