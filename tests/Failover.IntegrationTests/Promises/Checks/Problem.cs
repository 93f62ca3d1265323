namespace Failover.IntegrationTests.Promises.Checks;

/// <summary>A period in which something really was wrong, so that a notification about it is justified.</summary>
/// <param name="Event">The event of the notification that reports it.</param>
/// <param name="Subject">The election, workload or member, as that notification names it.</param>
/// <param name="Began">When it began. If that is uncertain, the earliest possible time.</param>
internal sealed record Problem(string Event, string Subject, DateTimeOffset Began)
{
    /// <summary>When it ended, or null while it lasts.</summary>
    public DateTimeOffset? Ended { get; init; }
}
