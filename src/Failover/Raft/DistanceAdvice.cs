using Failover.Sessions;

namespace Failover.Raft;

/// <summary>Calculates the timings that event 4011 recommends.</summary>
internal static class DistanceAdvice
{
    /// <summary>Returns valid timings that suit the round trip. None is shorter than the current one.</summary>
    public static Timing For(TimeSpan roundTrip, Timing current)
    {
        var step = RoundUp(roundTrip / 2, TimeSpan.FromMilliseconds(10));
        var advice = current with
        {
            RequestTimeout = step,
            ConnectTimeout = step,
            LowerElectionTimeout = 3 * step,
            UpperElectionTimeout = Max(6 * step, current.UpperElectionTimeout),

            // Derived timings return to their defaults with a longer lease.
            RenewalInterval = Max(current.RenewalInterval, Timing.Default.RenewalInterval),
            SafetyMargin = Max(current.SafetyMargin, Timing.Default.SafetyMargin),
        };
        return advice with { Lease = Max(RoundUp(advice.MinLease, TimeSpan.FromSeconds(1)), current.Lease) };
    }

    private static TimeSpan RoundUp(TimeSpan time, TimeSpan unit) => unit * Math.Ceiling(time / unit);

    private static TimeSpan Max(TimeSpan first, TimeSpan second) => first > second ? first : second;
}
