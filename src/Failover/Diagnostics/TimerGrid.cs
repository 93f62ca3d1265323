namespace Failover.Diagnostics;

/// <summary>Moves periodic work to the whole seconds of the monotonic clock, so that all of it shares one wake-up.</summary>
internal static class TimerGrid
{
    /// <summary>A timer can fire slightly early. That must not count as a reason to fire again at the same second.</summary>
    private const long ToleranceTicks = TimeSpan.TicksPerSecond / 10;

    /// <summary>Returns the delay until the next run. An interval that is not a number of whole seconds is returned unchanged.</summary>
    public static TimeSpan Align(TimeSpan interval, TimeProvider time)
    {
        if (interval.Ticks % TimeSpan.TicksPerSecond != 0)
        {
            return interval;
        }

        var late = ((time.GetElapsedTime(0).Ticks + ToleranceTicks) % TimeSpan.TicksPerSecond) - ToleranceTicks;
        return interval - new TimeSpan(late);
    }
}
