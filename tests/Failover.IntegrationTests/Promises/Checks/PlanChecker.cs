namespace Failover.IntegrationTests.Promises.Checks;

/// <summary>Checks that each approval in an operator's name was covered by the command or plan that this operator saw.</summary>
internal static class PlanChecker
{
    public static IEnumerable<string> FindUncovered(AuditLedger ledger, IReadOnlyList<Consent> consents)
    {
        // The commands that a completed drain or balance has used up.
        HashSet<Consent> spent = [];
        foreach (var promotion in ledger.Promotions.Where(promotion => promotion.ApprovalsNeeded > 0))
        {
            var given = promotion.Signatures.Select(signature => Consent.Find(consents, signature)).OfType<Consent>().ToArray();
            var wasPlanned = Consent.Find(consents, promotion.ReleasedBy)?.Plan is not null;
            var covering = given.Where(consent => FindGap(consent, promotion, wasPlanned, spent) is null).ToArray();

            // A request can also hold approvals of another candidate, which do not count.
            var counted = covering.Length >= promotion.ApprovalsNeeded ? given.Where(one => one.Actor == promotion.By?.Actor) : given;
            foreach (var consent in counted.Except(covering))
            {
                var gap = FindGap(consent, promotion, wasPlanned, spent);
                yield return $"{promotion} is in the name of {consent.Actor}, whose command {consent.Reason} {gap}";
            }

            spent.UnionWith(covering.Where(consent => promotion.At <= consent.CompletedAt));
        }
    }

    private static string? FindGap(Consent consent, RecordedPromotion promotion, bool wasPlanned, HashSet<Consent> spent)
    {
        if (consent.Plan is not null && !wasPlanned)
        {
            return "did not cause the vacancy";
        }

        if (spent.Contains(consent) && promotion.At > consent.CompletedAt)
        {
            return "had already served a completed plan";
        }

        if (consent.Drained is not null && consent.Drained != promotion.PreviousLeader)
        {
            return "drained another member";
        }

        // Keys come and go, so a plan binds a group only to its set of successors.
        var isNamed = consent.Moves.Contains(new ConsentedMove(promotion.Election, promotion.PreviousTerm, promotion.Member))
            || consent.Groups.GetValueOrDefault(Workload.Of(promotion.Election)!.Name, []).Contains(promotion.Member);
        return isNamed ? null : "named another successor or term";
    }
}
