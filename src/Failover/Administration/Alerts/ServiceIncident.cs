namespace Failover.Administration;

/// <summary>
/// A period in which the work of an election, or of any election of a partition set or group, keeps failing, or in which any election of
/// the cluster keeps losing its leader.
/// </summary>
internal sealed class ServiceIncident(string subject, TimeSpan openedAt)
{
    /// <summary>The subject of the incident for lost leaders. No election can have this name.</summary>
    public const string AllElections = "*";

    /// <summary>The election, its partition set or group, or <see cref="AllElections"/>.</summary>
    public string Subject => subject;

    public bool IsLeaderLoss => subject == AllElections;

    public TimeSpan OpenedAt => openedAt;

    /// <summary>The elections that are failing now. The incident is over when there are none.</summary>
    public HashSet<string> Failing { get; } = new(StringComparer.Ordinal);

    /// <summary>The replicated time of the latest failure, which identifies the resolution.</summary>
    public DateTimeOffset LastFailedAt { get; set; }

    /// <summary>When this member saw the incident end, or null.</summary>
    public TimeSpan? EndedAt { get; set; }

    /// <summary>Whether this member sent the alert, or another coordinator had time to.</summary>
    public bool IsReported { get; set; }

    /// <summary>Whether this member sent the alert.</summary>
    public bool IsSent { get; set; }
}
