namespace Failover.IntegrationTests.Promises.Checks;

/// <summary>Checks that no leader service ran without the approvals that the application's settings require.</summary>
internal static class ApprovalChecker
{
    public static IEnumerable<string> FindUnapproved(IEnumerable<ServiceRun> runs, AuditLedger ledger, IReadOnlyList<Consent> consents)
    {
        var promoted = ledger.Promotions.Select(one => new ServiceRun(one.Election, one.Term, one.Member)).ToHashSet();
        foreach (var run in runs.Where(run => !promoted.Contains(run)))
        {
            yield return $"{run.Member} served {run.Election} in term {run.Term} without a promotion";
        }

        foreach (var promotion in ledger.Promotions)
        {
            var approvers = promotion.Signatures.Where(one => Consent.Find(consents, one) is not null).DistinctBy(one => one.Actor).Count();
            if (approvers < promotion.ApprovalsNeeded)
            {
                yield return $"{promotion} had {approvers} of {promotion.ApprovalsNeeded} approvals";
            }
        }
    }
}
