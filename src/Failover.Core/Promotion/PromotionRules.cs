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

        foreach (var candidate in candidates)
        {
            if (ApprovalRules.WhyNotApproved(election, state.Find(candidate.Session)!) is null)
            {
                return new PromotionDecision.Promote(candidate.Session);
            }
        }

        return IsBuiltIn(election.Policy) ? Propose(state, election, candidates, null) : new PromotionDecision.EvaluatePolicy();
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

    /// <summary>The sessions that were eligible when the evidence was collected.</summary>
    public static IEnumerable<SessionId> EligibleIn(Evidence evidence) =>
        evidence.Candidates.Where(report => report.Rank is not null).Select(report => report.Session!.Value);

    /// <summary>
    /// Whether the eligible candidates still match the request's evidence. Once it has an approval, added candidates do not count, because
    /// an orchestrator replaces a crashed replica while the operators are deciding.
    /// </summary>
    public static bool KeepsCandidates(PromotionRequest request, IEnumerable<SessionId> eligible)
    {
        var shown = EligibleIn(request.Evidence).ToHashSet();
        return request.Approvals.Count > 0 ? shown.IsSubsetOf(eligible) : shown.SetEquals(eligible);
    }

    /// <summary>
    /// Whether the open request keeps its candidate, because its candidates are unchanged and the best wins only a tie-break. Otherwise
    /// every approval would change the numbers of leaderships, and so revise all other open requests.
    /// </summary>
    private static bool RemainsProposed(
        RankedCandidate candidate, RankedCandidate best, PromotionRequest? request, IReadOnlyList<RankedCandidate> eligible) =>
        request is not null
        && request.Candidate == candidate.Session
        && (candidate.Priority, candidate.Position) == (best.Priority, best.Position)
        && KeepsCandidates(request, eligible.Select(other => other.Session));

    /// <summary>Counts open proposals as leaderships, so that requests that open together do not all propose the same member.</summary>
    private static RankedCandidate FindLeastProposed(RankedCandidate[] open, RankedCandidate best) => open
        .Where(candidate => (candidate.Priority, candidate.Position, candidate.IsStarved) == (best.Priority, best.Position, best.IsStarved))
        .Where(candidate => candidate.LastFailedTerm == best.LastFailedTerm)
        .MinBy(candidate => candidate.ExpectedLoad)!;

    private static bool IsBuiltIn(PromotionPolicy policy) =>
        policy.Name is PromotionPolicy.AutomaticName or PromotionPolicy.OperatorApprovedName or PromotionPolicy.WithinLimitsName;
}
