namespace Failover.IntegrationTests.Promises.Checks;

/// <summary>Checks the state that a workload must reach once the faults have ended, before operators intervene.</summary>
internal static class ConvergenceChecker
{
    public static IEnumerable<string> FindDifferences(WorkloadState state, AuditLedger ledger, IReadOnlyList<Consent> consents)
    {
        foreach (var election in state.Declared.Except(state.Existing))
        {
            yield return $"{election} is declared, but does not exist";
        }

        foreach (var election in state.Served.Keys.Except(state.Declared))
        {
            yield return $"{election} is served by {state.Served[election]}, but is not declared";
        }

        foreach (var election in state.Existing.Except(state.Declared).Where(election => !MayStay(state, ledger.FactsOf(election))))
        {
            yield return $"{election} still exists, but is not declared and nothing keeps it";
        }

        foreach (var election in state.Declared.Except(state.Served.Keys))
        {
            var awaitsApproval = state.Workload.Approvals > 0 && state.AwaitingApproval.Contains(election);
            if (!awaitsApproval && !ledger.FactsOf(election).IsPaused)
            {
                yield return $"{election} is not served, but is neither paused nor awaiting approval";
            }
        }

        if (FindImbalance(state, ledger, consents) is { } imbalance)
        {
            yield return imbalance;
        }
    }

    /// <summary>With <c>SetAsync</c> alone, nothing leaves the keys of a process that has ended.</summary>
    private static bool MayStay(WorkloadState state, ElectionFacts facts) =>
        facts.WhyKept is not null || (state.Workload.Kind == WorkloadKind.ManualGroup && state.HasLostProcess);

    private static string? FindImbalance(WorkloadState state, AuditLedger ledger, IReadOnlyList<Consent> consents)
    {
        if (state.Workload.Approvals > 0)
        {
            return null;
        }

        var idlest = state.Hosts.MinBy(CountOf)!;
        foreach (var (election, leader) in state.Served)
        {
            var facts = ledger.FactsOf(election);
            var isChosen = Consent.Find(consents, facts.Last?.By) is { Plan: null };
            if (!facts.IsPaused && !isChosen && CountOf(leader) > CountOf(idlest) + 1)
            {
                return $"{election} could move from {leader}, which leads {CountOf(leader)}, to {idlest}, which leads {CountOf(idlest)}";
            }
        }

        return null;

        int CountOf(string member) => state.Served.Values.Count(leader => leader == member);
    }
}
