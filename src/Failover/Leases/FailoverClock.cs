namespace Failover.Leases;

/// <summary>Identifies the library's clock among the application's services.</summary>
internal static class FailoverClock
{
    /// <summary>
    /// The service key of the clock. The application's <see cref="TimeProvider"/> is not used, because it may not count suspend time.
    /// </summary>
    public const string Key = "Failover";
}
