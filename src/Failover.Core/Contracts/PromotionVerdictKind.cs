namespace Failover;

/// <summary>The action that a promotion policy chooses for a vacancy.</summary>
public enum PromotionVerdictKind
{
    /// <summary>Promotes a candidate immediately.</summary>
    Promote,

    /// <summary>Opens a promotion request for operators to approve.</summary>
    RequireApproval,

    /// <summary>Leaves the election without a leader for now. The policy is invoked again after 5 s.</summary>
    Wait,
}
