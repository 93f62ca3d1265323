namespace Failover;

/// <summary>The decision of a promotion policy. Immutable.</summary>
public sealed record PromotionVerdict
{
    private PromotionVerdict(PromotionVerdictKind kind, string? member, string? reason) => (Kind, Member, Reason) = (kind, member, reason);

    /// <summary>The action to take.</summary>
    public PromotionVerdictKind Kind { get; }

    /// <summary>The member to promote, or null for the best candidate.</summary>
    public string? Member { get; }

    /// <summary>The reason for the verdict, which is shown to operators.</summary>
    public string? Reason { get; }

    /// <summary>
    /// Promotes a candidate immediately. If it is not eligible, or an operator has rejected it, a request opens for another.
    /// </summary>
    /// <remarks>Under <see cref="RequestTimeoutAction.Promote"/>, choosing a rejected candidate counts as <see cref="Wait"/>.</remarks>
    /// <param name="member">The member to promote, or null for the best candidate at the start of the call.</param>
    public static PromotionVerdict Promote(string? member = null) => new(PromotionVerdictKind.Promote, member, null);

    /// <summary>Opens a promotion request for operators to approve.</summary>
    /// <param name="reason">The reason that approval is required.</param>
    public static PromotionVerdict RequireApproval(string reason) => new(PromotionVerdictKind.RequireApproval, null, reason);

    /// <summary>Leaves the election without a leader for now. The policy is invoked again after 5 s.</summary>
    /// <remarks>
    /// At most 100 calls are repeated per second, oldest first. Under <see cref="RequestTimeoutAction.Promote"/>, a repeated call opens no
    /// promotion request: if it fails, requires approval or chooses an ineligible member, the election keeps waiting.
    /// If the policy waits until a starting replica is eligible, a handover can leave the election vacant for <c>PolicyTimeout</c>.
    /// </remarks>
    /// <param name="reason">The reason for waiting, which <c>failover explain</c> shows.</param>
    public static PromotionVerdict Wait(string reason) => new(PromotionVerdictKind.Wait, null, reason);
}
