using Failover.Leases;

namespace Failover.Tests;

internal static class TimestampExtensions
{
    /// <summary>The clock's timestamp after a span of time from now.</summary>
    public static long GetTimestampIn(this TimeProvider timeProvider, TimeSpan span) =>
        timeProvider.GetTimestamp() + timeProvider.ToTimestampTicks(span);
}
