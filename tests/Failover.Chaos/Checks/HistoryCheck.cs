using TaskDispatch.Records;

namespace Failover.Chaos.Checks;

/// <summary>Correlates the members' records with the injected faults.</summary>
internal sealed class HistoryCheck
{
    /// <summary>The faults must be in injection order. The audit check is null in a round without operators.</summary>
    public HistoryCheck(RecordReport report, IReadOnlyList<FaultWindow> faults, AuditCheck? audit = null)
    {
        Violations = report.Violations;
        foreach (var (before, after) in report.Intervals.Zip(report.Intervals.Skip(1)))
        {
            var fault = faults.LastOrDefault(fault => fault.Contains(after.FirstNanoseconds));
            var since = Math.Max(before.LastNanoseconds, fault?.AtNanoseconds ?? 0);
            Vacancies.Add(new Vacancy(fault?.Kind, after.Member, after.Term, Math.Max(0, (after.FirstNanoseconds - since) / 1e6))
            {
                IsByOperators = audit?.IsByOperators(after.Term) == true,
            });
            if (fault is not { MayEndLeadership: true } && fault?.Victims.Contains(before.Member) != true && audit?.IsPlanned(before.Term + 1) != true)
            {
                FalseFailovers.Add(new FalseFailover(
                    before.Member, before.Term + 1, audit?.CauseOf(before.Term + 1), before.LastNanoseconds, after.FirstNanoseconds));
            }
        }
    }

    public IReadOnlyList<string> Violations { get; }

    /// <summary>The time without a leader between consecutive leaderships.</summary>
    public List<Vacancy> Vacancies { get; } = [];

    public List<FalseFailover> FalseFailovers { get; } = [];
}
