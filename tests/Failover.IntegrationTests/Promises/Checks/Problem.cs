namespace Failover.IntegrationTests.Promises.Checks;

/// <summary>A period in which something really was wrong, so that a notification about it is justified.</summary>
/// <param name="Event">The event of the notification that reports it, or <see cref="LeaderLosses"/>.</param>
/// <param name="Subject">The election, workload or member, as that notification names it.</param>
/// <param name="Began">When it began. If that is uncertain, the earliest possible time.</param>
internal sealed record Problem(string Event, string Subject, DateTimeOffset Began)
{
    /// <summary>Stands for the <c>service-failing</c> about lost leaders, which needs other evidence than failing work.</summary>
    public const string LeaderLosses = "leader-losses";

    /// <summary>When it ended, or null while it lasts.</summary>
    public DateTimeOffset? Ended { get; init; }
}
