using Failover.Leases;
using Microsoft.Extensions.DependencyInjection;

namespace Failover.TestSupport;

/// <summary>
/// A real clock whose timers of one duration do not expire by themselves. It suits a test that needs time to pass, but must not race a
/// timeout.
/// </summary>
internal sealed class SuppressedTimeoutClock(TimeSpan timeout) : TimeProvider
{
    private readonly TaskCompletionSource _expired = new();

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        if (dueTime != timeout)
        {
            return base.CreateTimer(callback, state, dueTime, period);
        }

        var timer = base.CreateTimer(callback, state, Timeout.InfiniteTimeSpan, period);
        _ = _expired.Task.ContinueWith(_ => timer.Change(TimeSpan.Zero, period), TaskScheduler.Default);
        return timer;
    }

    /// <summary>Makes the suppressed timers expire now, and later ones as soon as they start.</summary>
    public void Expire() => _expired.SetResult();

    /// <summary>Makes this the clock of a member.</summary>
    public void Register(IServiceCollection services) => services.AddKeyedSingleton<TimeProvider>(FailoverClock.Key, this);
}
