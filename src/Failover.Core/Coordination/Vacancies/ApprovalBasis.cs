using Failover.Promotion;
using Failover.Sessions;
using Failover.Shared;

namespace Failover.Coordination.Vacancies;

/// <summary>The current facts on which the approvals of a request depend. Pure.</summary>
internal sealed record ApprovalBasis(SessionId? Candidate, string Why, Evidence Evidence, int ApprovalsNeeded)
{
    /// <summary>Returns the first material difference from the request's current revision.</summary>
    public RevisionCause CompareWith(PromotionRequest request)
    {
        if (ApprovalsNeeded != request.ApprovalsNeeded)
        {
            return RevisionCause.ApprovalsNeeded;
        }

        if (Candidate != request.Candidate)
        {
            return RevisionCause.ProposedCandidate;
        }

        if (!PromotionRules.KeepsCandidates(request, PromotionRules.EligibleIn(Evidence)))
        {
            return RevisionCause.EligibleCandidates;
        }

        if (!IsSameReason(Why, request.Why))
        {
            return RevisionCause.Why;
        }

        return IsSameOldLeader(Evidence, request.Evidence) ? RevisionCause.None : RevisionCause.OldLeader;
    }

    /// <summary>Returns the evidence for the next revision, which names the approvals that it and the earlier revisions void.</summary>
    public Evidence EvidenceAfter(PromotionRequest request)
    {
        var reason = Describe(CompareWith(request), request);
        var voided = request.Approvals.Select(approval => new LapsedApproval(approval.By.Actor, reason));
        LapsedApproval[] all = [.. ApprovalText.VoidedOf(request).Concat(voided).TakeLast(PolicyLimits.Approvals)];
        return Evidence with { VoidedApprovals = all.Length == 0 ? null : all };
    }

    /// <summary>A coordinator of an earlier release may have opened the request, and worded the same reason differently.</summary>
    private static bool IsSameReason(string one, string other) => one == other || DisplayText.Of(one) == DisplayText.Of(other);

    private static bool IsSameOldLeader(Evidence one, Evidence other) =>
        one.OldLeader == other.OldLeader
        && one.LeaseHasRunOut == other.LeaseHasRunOut
        && one.OldLeaderAddress == other.OldLeaderAddress
        && one.IsOldLeaderReplaced == other.IsOldLeaderReplaced;

    private string Describe(RevisionCause cause, PromotionRequest request) => cause switch
    {
        RevisionCause.ApprovalsNeeded => $"the policy was changed to {CountText.Of(ApprovalsNeeded, "approval")}",
        RevisionCause.ProposedCandidate =>
            $"the proposed candidate changed from {request.Candidate?.ToString() ?? "none"} to {Candidate?.ToString() ?? "none"}",
        RevisionCause.EligibleCandidates => "another candidate stopped, restarted or became ineligible",
        RevisionCause.Why => "the reason for requiring approval changed",
        _ when Evidence.IsOldLeaderReplaced => "a new process responded at the previous leader's address",
        _ => "the previous leader's reachability changed",
    };
}
