using Failover.Operations;

namespace Failover.Administration;

/// <summary>A plan and the approvals that count for it, which end with the caller's.</summary>
internal sealed record PlanDecision(MovePlan Plan, PlanApproval[] Approvals, BalanceReport Report)
{
    /// <summary>Why the plan is not the one that the caller reviewed, or null.</summary>
    public string? Change { get; init; }

    public bool MayRun => Change is null && !Report.IsDryRun && !Report.IsAwaitingApproval;

    /// <summary>Whether the approvals also cover a move that was planned later, which only a key of a group can be.</summary>
    public bool Covers(PlannedMove move) =>
        move.GroupDigest is { } group
        && move.Approvals <= Approvals.Length
        && Approvals[^move.Approvals..].All(approval => approval.Digest!.Groups.Contains(group));
}
