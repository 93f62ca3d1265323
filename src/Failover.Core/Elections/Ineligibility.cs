using Failover.Shared;

namespace Failover.Elections;

/// <summary>Why a member may not lead an election now. The detail names who drained it, or why it is unhealthy or quarantined.</summary>
internal sealed record Ineligibility(IneligibilityReason Reason, string? Detail = null)
{
    /// <summary>For a quarantine, how the member's leadership ended.</summary>
    public VacancyCause Cause { get; init; }

    /// <summary>Whether an operator may override the reason by force.</summary>
    public bool CanForce => Reason is IneligibilityReason.Unfit or IneligibilityReason.Drained or IneligibilityReason.Quarantined;

    /// <summary>
    /// Whether the member is only late: its session is open, but it is reconnecting or its renewals are delayed. That usually ends by
    /// itself, so commands and plans wait briefly for such a member.
    /// </summary>
    public static bool IsLate(IneligibilityReason? reason) =>
        reason is IneligibilityReason.NotConnected or IneligibilityReason.NotConfirmed or IneligibilityReason.NoRecentAcknowledgement;

    /// <summary>The reason as a sentence about the member. The state machine must not use it.</summary>
    public string Describe() => Reason switch
    {
        IneligibilityReason.NotACandidate => "it is not a candidate",
        IneligibilityReason.NoSession => "it has no session",
        IneligibilityReason.Deposed => "it is deposed",
        IneligibilityReason.NotRegistered => "its current process has not registered for the election",
        IneligibilityReason.NotConnected => "it is not connected to the coordinator",
        IneligibilityReason.SessionIsClosing => "its session is being closed",
        IneligibilityReason.ShuttingDown => "it is shutting down",
        IneligibilityReason.NotConfirmed => "it has not yet confirmed its connection to the coordinator",
        IneligibilityReason.NoRecentAcknowledgement => "it receives no messages from the coordinator",
        IneligibilityReason.Unfit => $"it is unhealthy: {Detail}",
        IneligibilityReason.Drained => $"it is drained by {Detail}",
        IneligibilityReason.Quarantined => $"it is quarantined: {DisplayText.Vacancy(Cause, Detail)}",
        _ => throw new InvalidOperationException($"{Reason} has no description."),
    };
}
