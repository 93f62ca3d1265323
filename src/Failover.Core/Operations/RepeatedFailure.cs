namespace Failover.Operations;

/// <summary>
/// The latest service failure of an election whose work keeps failing or, if its last three failures were crashes, the latest crash.
/// Immutable.
/// </summary>
public sealed record RepeatedFailure
{
    /// <summary>Either <see cref="VacancyCause.ServiceFailed"/> or <see cref="VacancyCause.CrashConfirmed"/>.</summary>
    public required VacancyCause Cause { get; init; }

    /// <summary>The member that was the leader.</summary>
    public required string Member { get; init; }

    /// <summary>The term that the failure ended.</summary>
    public required long Term { get; init; }

    /// <summary>The service's error, for display. Null after a crash, or if the cluster no longer retains it.</summary>
    public string? Error { get; init; }
}
