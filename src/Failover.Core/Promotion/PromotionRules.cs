using Failover.Elections;
using Failover.Sessions;
using Failover.Shared;

namespace Failover.Promotion;

/// <summary>Decides, under the built-in policies, which candidate is promoted or proposed for approval. Pure.</summary>
internal static class PromotionRules
{
    /// <summary>
    /// Returns the eligible candidates in the order to try. A handover puts its target first or, if it has none, the old leader last.
    /// </summary>
    public static IReadOnlyList<RankedCandidate> InOrder(ElectionState election, Ranking ranking)
    {
        if (election.HandOver is not { IsResignation: false } handOver)
        {
            return ranking.Eligible;
        }

        if (handOver.Target is { } target)
        {
            return [.. ranking.Eligible.OrderByDescending(candidate => candidate.Session.Member == target)];
        }

        return [.. ranking.Eligible.OrderBy(candidate => candidate.Session.Member == handOver.From)];
    }

    public static PromotionDecision Decide(ClusterState state, ElectionState election, Ranking ranking)
    {
        var candidates = InOrder(election, ranking);
        if (candidates.Count == 0)
        {
            return new PromotionDecision.Wait("no candidate is eligible");
        }

        election = WithoutUnseenApprovals(state, election);
        foreach (var candidate in candidates)
        {
            if (ApprovalRules.WhyNotApproved(election, state.Find(candidate.Session)!) is null)
            {
                return new PromotionDecision.Promote(candidate.Session);
            }
        }

        return BuiltInPolicies.Contains(election.Policy)
            ? Propose(state, election, candidates, null)
            : new PromotionDecision.EvaluatePolicy();
    }

    /// <summary>Proposes the best candidate that has not been passed over.</summary>
    public static PromotionDecision Propose(
        ClusterState state,
        ElectionState election,
        IReadOnlyList<RankedCandidate> candidates,
        string? why)
    {
        RankedCandidate[] open =
            [.. candidates.Where(candidate => election.PassedOver.All(passed => passed.Session != candidate.Session))];
        open = WithoutDemoted(election, open);
        if (open is [var best, ..])
        {
            var candidate = open.FirstOrDefault(other => RemainsProposed(other, best, election.Request, candidates))
                ?? FindLeastProposed(open, best);
            return new PromotionDecision.RequestApproval(
                candidate.Session,
                why ?? ApprovalRules.WhyNotApproved(election, state.Find(candidate.Session)!) ?? "it needs approval");
        }

        var reasons = election.PassedOver.Select(passed => $"{passed.Session.Member}: {DisplayText.Of(passed.Reason)}");
        return new PromotionDecision.Wait(
            $"every eligible candidate was rejected or timed out ({string.Join("; ", reasons)}); an operator may promote one");
    }

    /// <summary>
    /// Whether an operator has rejected the session during this vacancy. Only the recorded text, which is part of the data format,
    /// distinguishes a rejection from a request that timed out.
    /// </summary>
    public static bool IsRejected(ElectionState election, SessionId session) =>
        election.PassedOver.Any(passed => passed.Session == session && passed.Reason.StartsWith("rejected by ", StringComparison.Ordinal));

    /// <summary>The last leader's member if its service failed, it resigned, or an operator removed it. Otherwise null.</summary>
    public static string? FindDemoted(VacancyCause cause, SessionId? lastLeader) =>
        cause is VacancyCause.ServiceFailed or VacancyCause.Resigned or VacancyCause.Operator ? lastLeader?.Member : null;

    /// <summary>
    /// A quarantine ends sooner than operators decide, so the demoted leader stays out for the whole vacancy, unless there is no
    /// alternative or the alternative has older data.
    /// </summary>
    private static RankedCandidate[] WithoutDemoted(ElectionState election, RankedCandidate[] open)
    {
        var member = FindDemoted(election.Cause, election.Last?.Leader);
        if (open.FirstOrDefault(candidate => candidate.Session.Member == member) is not { } demoted)
        {
            return open;
        }

        RankedCandidate[] others = [.. open.Where(candidate => candidate.Session != demoted.Session)];
        return others is [var alternative, ..] && alternative.Position >= demoted.Position ? others : open;
    }

    /// <summary>An approval names only a member, so it must not count for a session that opened since the request's revision.</summary>
    private static ElectionState WithoutUnseenApprovals(ClusterState state, ElectionState election)
    {
        if (election.Request is not { Approvals.Count: > 0 } request)
        {
            return election;
        }

        var seen = request.Approvals.Where(approval =>
            ShownCandidates.Find(request.Evidence, state.SessionOf(approval.Candidate)?.Id) is not null);
        return election with { Request = request with { Approvals = [.. seen] } };
    }

    /// <summary>
    /// Whether a revision would keep the request's candidate, because the best wins only a tie-break. Until the first approval, a new
    /// session breaks the tie again, which spreads the requests over the replicas of a deployment.
    /// </summary>
    private static bool RemainsProposed(
        RankedCandidate candidate, RankedCandidate best, PromotionRequest? request, IReadOnlyList<RankedCandidate> eligible) =>
        request is not null
        && request.Candidate == candidate.Session
        && (candidate.Priority, candidate.Position) == (best.Priority, best.Position)
        && (request.Approvals.Count > 0 || !eligible.Any(other => ShownCandidates.IsNew(request, other.Session)));

    /// <summary>Counts open proposals as leaderships, so that requests that open together do not all propose the same member.</summary>
    private static RankedCandidate FindLeastProposed(RankedCandidate[] open, RankedCandidate best) => open
        .Where(candidate => (candidate.Priority, candidate.Position, candidate.IsStarved) == (best.Priority, best.Position, best.IsStarved))
        .Where(candidate => candidate.LastFailedTerm == best.LastFailedTerm && candidate.WasUnhealthyLeader == best.WasUnhealthyLeader)
        .MinBy(candidate => (candidate.ExpectedLoadInSet, candidate.ExpectedLoad))!;
}
