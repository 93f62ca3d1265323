using Failover.Leases;
using Microsoft.Extensions.DependencyInjection;

namespace Failover.TestSupport;

/// <summary>
/// A real clock whose timers of one duration never expire. It suits a test that needs time to pass, but must not race a timeout that has
/// no setting.
/// </summary>
internal sealed class SuppressedTimeoutClock(TimeSpan timeout) : TimeProvider
{
    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period) =>
        base.CreateTimer(callback, state, dueTime == timeout ? Timeout.InfiniteTimeSpan : dueTime, period);

    /// <summary>Makes this the clock of a member.</summary>
    public void Register(IServiceCollection services) => services.AddKeyedSingleton<TimeProvider>(FailoverClock.Key, this);
}
