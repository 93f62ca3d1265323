using Failover.Elections;

namespace Failover.Promotion;

/// <summary>Decides, under the built-in policies, which candidate is promoted or proposed for approval. Pure.</summary>
internal static class PromotionRules
{
    /// <summary>
    /// Returns the eligible candidates in the order to try. A handover puts its target first or, if it has none, the old leader last.
    /// </summary>
    public static IReadOnlyList<RankedCandidate> InOrder(ElectionState election, Ranking ranking) =>
        election.HandOver is { IsResignation: false } handOver
        ?
        [
            .. ranking.Eligible.OrderBy(candidate =>
                candidate.Session.Member == handOver.Target ? 0
                : handOver.Target is null && candidate.Session.Member == handOver.From ? 2
                : 1),
        ]
        : ranking.Eligible;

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

        return IsOurs(election.Policy) ? Propose(state, election, candidates, null) : new PromotionDecision.Consult();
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
            var candidate = FindStillProposed(election.Request, open, best) ?? best;
            return new PromotionDecision.Ask(
                candidate.Session,
                why ?? ApprovalRules.WhyNotApproved(election, state.Find(candidate.Session)!) ?? "it needs approval");
        }

        var reasons = election.PassedOver.Select(passed => $"{passed.Session.Member}: {passed.Reason}");
        return new PromotionDecision.Wait(
            $"every eligible candidate was passed over ({string.Join("; ", reasons)}); an operator may promote one");
    }

    /// <summary>
    /// Returns the request's candidate if the best one was already known and wins only a tie-break. Otherwise every approval would change
    /// the numbers of leaderships, and invalidate the revisions of all other open requests.
    /// </summary>
    private static RankedCandidate? FindStillProposed(PromotionRequest? request, RankedCandidate[] open, RankedCandidate best) =>
        request is not null && request.Evidence.Candidates.Any(known => known.Rank is not null && known.Session == best.Session)
            ? open.FirstOrDefault(candidate =>
                candidate.Session == request.Candidate && (candidate.Priority, candidate.Position) == (best.Priority, best.Position))
            : null;

    private static bool IsOurs(PromotionPolicy policy) =>
        policy.Name is PromotionPolicy.AutomaticName or PromotionPolicy.OperatorApprovedName or PromotionPolicy.WithinLimitsName;
}
