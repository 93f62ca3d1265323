namespace Failover;

/// <summary>The action that a promotion policy chooses for a vacancy.</summary>
public enum PromotionVerdictKind
{
    /// <summary>Promotes a candidate immediately.</summary>
    Promote,

    /// <summary>Opens a promotion request for operators to approve.</summary>
    RequireApproval,

    /// <summary>Leaves the election without a leader until the policy's input changes.</summary>
    Wait,
}
