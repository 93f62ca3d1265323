namespace Failover.Elections;

/// <summary>Why a member cannot lead an election.</summary>
internal enum IneligibilityReason
{
    NotACandidate,
    NoSession,
    Deposed,

    /// <summary>An earlier process of the member registered for the election, but the current one has not yet.</summary>
    NotRegistered,

    /// <summary>Its session has no channel to the coordinator.</summary>
    NotConnected,
    SessionIsClosing,
    ShuttingDown,

    /// <summary>It has not acknowledged any confirmation from the coordinator yet (rule 8).</summary>
    NotConfirmed,

    /// <summary>It has not acknowledged a recent confirmation (rule 8).</summary>
    NoRecentAcknowledgement,
    Unfit,
    Drained,
    Quarantined,
}
