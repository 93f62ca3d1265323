using Failover.Promotion;
using Failover.Sessions;
using Failover.Shared;

namespace Failover.Coordination.Vacancies;

/// <summary>The current facts on which the approvals of a request depend. Pure.</summary>
/// <param name="Candidate">The session that a new revision would propose, or null.</param>
/// <param name="Why">Why the candidate of the current revision needs approval now.</param>
/// <param name="Evidence">The evidence that a new revision would show.</param>
/// <param name="ApprovalsNeeded">The number of approvals that the policy requires.</param>
internal sealed record ApprovalBasis(SessionId? Candidate, string Why, Evidence Evidence, int ApprovalsNeeded)
{
    /// <summary>The sessions that have been late for at most two leases. The evidence shows them as ineligible.</summary>
    public IReadOnlyCollection<SessionId> BrieflyLate { get; init; } = [];

    /// <summary>Whether the proposed candidate has failed to reach another candidate's position within two leases.</summary>
    public bool IsProposalBehind { get; init; }

    /// <summary>Whether this coordinator has had the old leader probed only once, so that a single late response looks silent.</summary>
    public bool IsFirstProbe { get; init; }

    /// <summary>
    /// The rule for what voids approvals (docs/design/coordinator.md#revisions). Returns the first material difference from the request's
    /// current revision.
    /// </summary>
    public RevisionCause CompareWith(PromotionRequest request)
    {
        if (ApprovalsNeeded != request.ApprovalsNeeded)
        {
            return RevisionCause.ApprovalsNeeded;
        }

        if (Candidate != request.Candidate && (!IsViable(request.Candidate, force: false) || IsOutranked(request)))
        {
            return RevisionCause.ProposedCandidate;
        }

        if (request.Approvals.Any(approval => !IsViable(ShownCandidates.SessionOf(request.Evidence, approval.Candidate), approval.Force)))
        {
            return RevisionCause.ApprovedCandidate;
        }

        // After an approval, new sessions do not count, because an orchestrator replaces a crashed replica while the operators decide.
        if (request.Approvals.Count == 0
            && Evidence.Candidates.Any(report => ShownCandidates.IsOffered(report) && ShownCandidates.IsNew(request, report.Session)))
        {
            return RevisionCause.NewSession;
        }

        if (!IsSameReason(Why, request.Why))
        {
            return RevisionCause.Why;
        }

        return HasNewsOfOldLeader(request.Evidence) ? RevisionCause.OldLeader : RevisionCause.None;
    }

    /// <summary>A coordinator of an earlier release may have opened the request, and worded the same reason differently.</summary>
    private static bool IsSameReason(string one, string other) => one == other || DisplayText.Of(one) == DisplayText.Of(other);

    /// <summary>Whether the session can be promoted, now or as soon as it responds again.</summary>
    private bool IsViable(SessionId? session, bool force) =>
        ShownCandidates.Find(Evidence, session) is { Session: { } open } report
        && (report.Rank is not null || (force && report.CanForce) || BrieflyLate.Contains(open));

    /// <summary>Whether <see cref="Candidate"/> is better than the viable proposal by more than a tie-break or a momentary lead.</summary>
    private bool IsOutranked(PromotionRequest request)
    {
        if (ShownCandidates.Find(Evidence, Candidate) is not { } best)
        {
            return false;
        }

        var proposed = ShownCandidates.Find(Evidence, request.Candidate)!;
        var demoted = PromotionRules.FindDemoted(Evidence.Cause, Evidence.OldLeader);
        if (best.Member == demoted)
        {
            return IsProposalBehind;
        }

        if (best.Priority > proposed.Priority || IsProposalBehind)
        {
            return true;
        }

        // The remaining cases compare positions. A late member's is outdated, and a new coordinator may not have received it yet.
        var isPositionMissing = proposed.Position == 0 && ShownCandidates.Find(request.Evidence, request.Candidate) is { Position: not 0 };
        if (proposed.Rank is null || isPositionMissing)
        {
            return false;
        }

        return proposed.Member == demoted || (best.Position > proposed.Position && ShownCandidates.IsNew(request, Candidate));
    }

    /// <summary>A fact that this coordinator merely lacks is not news.</summary>
    private bool HasNewsOfOldLeader(Evidence shown) =>
        Evidence.OldLeader != shown.OldLeader
        || Evidence.LeaseHasRunOut != shown.LeaseHasRunOut
        || (Evidence.IsOldLeaderReplaced && !shown.IsOldLeaderReplaced)
        || (Evidence.OldLeaderAddress != shown.OldLeaderAddress && IsProbeConclusive(shown));

    private bool IsProbeConclusive(Evidence shown) => Evidence.OldLeaderAddress switch
    {
        Reachability.Unknown => false,

        // An old leader that keeps its session is only late.
        Reachability.Silent when shown.OldLeaderAddress != Reachability.Unknown =>
            !IsFirstProbe && ShownCandidates.Find(Evidence, Evidence.OldLeader) is null,
        _ => true,
    };
}
