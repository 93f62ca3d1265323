namespace Failover.Operations;

/// <summary>
/// The latest service failure of an election whose work keeps failing or, if its last three failures were crashes, the latest crash.
/// In <see cref="ElectionStatus.RepeatedLoss"/>, the latest loss of a leader. Immutable.
/// </summary>
public sealed record RepeatedFailure
{
    /// <summary>
    /// Either <see cref="VacancyCause.ServiceFailed"/> or <see cref="VacancyCause.CrashConfirmed"/>, except in
    /// <see cref="ElectionStatus.RepeatedLoss"/>.
    /// </summary>
    public required VacancyCause Cause { get; init; }

    /// <summary>The member that was the leader.</summary>
    public required string Member { get; init; }

    /// <summary>The term that the failure ended.</summary>
    public required long Term { get; init; }

    /// <summary>When that term ended, by the coordinator's wall clock.</summary>
    public DateTimeOffset? At { get; init; }

    /// <summary>
    /// The error of the service or the health check, for display. Null for any other cause, or if the cluster no longer retains it.
    /// </summary>
    public string? Error { get; init; }
}
