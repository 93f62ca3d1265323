namespace Failover.Operations;

/// <summary>A period in which a member is ineligible in one election.</summary>
/// <param name="Member">The member's name.</param>
/// <param name="Cause">The cause of the quarantine.</param>
/// <param name="DurationMs">The duration in milliseconds, timed by each coordinator from when it first observes the quarantine.</param>
public sealed record Quarantine(string Member, VacancyCause Cause, int DurationMs)
{
    /// <summary>The term whose end caused the quarantine. It distinguishes this quarantine from later ones.</summary>
    public long Term { get; init; }

    /// <summary>The human-readable reason, or null.</summary>
    [System.Text.Json.Serialization.JsonIgnore(Condition = System.Text.Json.Serialization.JsonIgnoreCondition.WhenWritingNull)]
    public string? Reason { get; init; }
}
