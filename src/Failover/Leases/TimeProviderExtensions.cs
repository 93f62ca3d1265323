namespace Failover.Leases;

/// <summary>Arithmetic on timestamps of a <see cref="TimeProvider"/>.</summary>
internal static class TimeProviderExtensions
{
    /// <summary>Converts a duration to the clock's timestamp units, rounding up.</summary>
    public static long ToTimestampTicks(this TimeProvider timeProvider, TimeSpan span)
    {
        var product = (Int128)span.Ticks * timeProvider.TimestampFrequency;
        return (long)((product + TimeSpan.TicksPerSecond - 1) / TimeSpan.TicksPerSecond);
    }
}
