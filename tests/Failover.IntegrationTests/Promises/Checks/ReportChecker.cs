namespace Failover.IntegrationTests.Promises.Checks;

/// <summary>Checks that what a command reports as promoted or waiting agrees with the services that then run.</summary>
internal static class ReportChecker
{
    /// <summary>Returns the first difference, or null. <paramref name="serving"/> has the members on which a service is running.</summary>
    public static string? FindMismatch(CommandReport report, AuditLedger ledger, IEnumerable<ServiceRun> runs, IEnumerable<string> serving)
    {
        var caused = ledger.Promotions.Where(one => one.ApprovalsNeeded > 0 && (IsOf(one.By) || IsOf(one.ReleasedBy))).ToArray();
        var started = runs.ToHashSet();

        // On a busy machine, a leader can lose its lease before its service starts.
        var served = caused.Count(promotion => started.Contains(new ServiceRun(promotion.Election, promotion.Term, promotion.Member))
            || ledger.FactsOf(promotion.Election).Cause is VacancyCause.LeaseExpired
            || ledger.FactsOf(promotion.Election).Last != promotion);
        if (report.Promoted != caused.Length || report.Promoted != served)
        {
            return $"it reports {report.Promoted} promotions, but caused {caused.Length}, of which {served} are served:\n{report.Output}";
        }

        if (report.Requested > 0 && report.Waiting != report.Requested - served)
        {
            return $"it reports {report.Waiting} waiting elections, but {report.Requested - served} are not served:\n{report.Output}";
        }

        return serving.Contains(report.Drained) ? $"it reports {report.Drained} as drained, but it serves:\n{report.Output}" : null;

        bool IsOf(Signature? signature) => signature?.Reason.Contains(report.Reason, StringComparison.Ordinal) == true;
    }
}
