namespace Failover.Administration;

/// <summary>A period of failing work, which has one alert and one resolution.</summary>
internal sealed class ServiceIncident(ServiceIncidentKind kind, string subject)
{
    /// <summary>The subject of the incident for lost leaders. No election can have this name.</summary>
    public const string AllElections = "*";

    /// <summary>The election, its partition set or group, or <see cref="AllElections"/>.</summary>
    public string Subject => subject;

    public ServiceIncidentKind Kind => kind;

    /// <summary>The elections that are failing now. Both incidents of a set or group share this instance.</summary>
    public HashSet<string> Failing { get; init; } = new(StringComparer.Ordinal);

    /// <summary>Whether this member only presumes that the incident opened before it started, and so only resolves it.</summary>
    public bool IsPresumed { get; init; }

    /// <summary>The replicated time of the latest failure, which identifies the resolution.</summary>
    public DateTimeOffset LastFailedAt { get; set; }

    /// <summary>When this member saw the incident end, or null.</summary>
    public TimeSpan? EndedAt { get; set; }

    /// <summary>Whether this member sent the alert.</summary>
    public bool IsSent { get; set; }
}
