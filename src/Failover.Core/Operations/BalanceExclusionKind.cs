namespace Failover.Operations;

/// <summary>Why an election is excluded from balancing.</summary>
public enum BalanceExclusionKind
{
    /// <summary>Only the text gives the reason, as for a recent service failure.</summary>
    Unknown = 0,

    /// <summary>Promotions are paused.</summary>
    Paused = 1,

    /// <summary>A handover is in progress.</summary>
    HandoverInProgress = 2,

    /// <summary>Its promotions require approval; see <see cref="BalanceRequest.Approve"/>.</summary>
    RequiresApproval = 3,

    /// <summary>A custom policy chooses the leader.</summary>
    CustomPolicy = 4,

    /// <summary>An operator chose the leader; see <see cref="BalanceRequest.IncludeChosen"/>.</summary>
    ChosenByOperator = 5,
}
