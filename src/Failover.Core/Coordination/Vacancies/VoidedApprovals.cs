using Failover.Shared;

namespace Failover.Coordination.Vacancies;

/// <summary>Records in the next evidence which approvals a revision voids, and why, because the state machine discards them.</summary>
internal static class VoidedApprovals
{
    /// <summary>Adds the request's approvals, and those that its earlier revisions have voided.</summary>
    public static Evidence AddTo(Evidence next, PromotionRequest request, string reason)
    {
        var voided = request.Approvals.Select(approval => new LapsedApproval(approval.By.Actor, reason));
        LapsedApproval[] all = [.. ApprovalText.VoidedOf(request).Concat(voided).TakeLast(PolicyLimits.Approvals)];
        return next with { VoidedApprovals = all.Length == 0 ? null : all };
    }

    public static string Describe(RevisionCause cause, PromotionRequest request, ApprovalBasis basis) => cause switch
    {
        RevisionCause.ApprovalsNeeded => $"the policy was changed to {CountText.Of(basis.ApprovalsNeeded, "approval")}",
        RevisionCause.ProposedCandidate =>
            $"the proposed candidate changed from {request.Candidate?.ToString() ?? "none"} to {basis.Candidate?.ToString() ?? "none"}",
        RevisionCause.ApprovedCandidate => "an approved candidate stopped, restarted or became ineligible",
        RevisionCause.NewSession => "a candidate started",
        RevisionCause.Why => "the reason for requiring approval changed",
        _ when basis.Evidence.IsOldLeaderReplaced => "a new process responded at the previous leader's address",
        _ => "the previous leader's reachability changed",
    };
}
