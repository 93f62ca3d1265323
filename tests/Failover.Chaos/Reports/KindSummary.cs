using Failover.Chaos.Plans;
using Failover.Chaos.Rounds;

namespace Failover.Chaos.Reports;

/// <summary>Statistics for one kind of fault.</summary>
/// <param name="Kind">The name of the kind.</param>
/// <param name="Faults">The number of injections.</param>
/// <param name="Failovers">The number of resulting failovers.</param>
/// <param name="ByOperators">The failovers that operators caused or delayed. Their vacancies are not measured.</param>
/// <param name="MedianVacancyMilliseconds">The median time without a leader, or null if there was no failover.</param>
/// <param name="LongestVacancyMilliseconds">The maximum time without a leader.</param>
/// <param name="LongestToAgreeMilliseconds">
/// The maximum time from the end of the fault until all members agreed on an active leader.
/// </param>
internal sealed record KindSummary(
    string Kind,
    int Faults,
    int Failovers,
    int ByOperators,
    double? MedianVacancyMilliseconds,
    double? LongestVacancyMilliseconds,
    double LongestToAgreeMilliseconds)
{
    public static KindSummary Of(FaultKind kind, IReadOnlyList<RoundResult> rounds)
    {
        var faults = rounds.SelectMany(round => round.Faults).Where(fault => fault.Kind == kind).ToList();
        var vacancies = rounds.SelectMany(round => round.Vacancies).Where(vacancy => vacancy.Fault == kind).ToList();
        double[] lengths =
        [
            .. vacancies.Where(vacancy => !vacancy.IsByOperators).Select(vacancy => vacancy.Milliseconds).Order(),
        ];
        return new KindSummary(
            kind.ToString(),
            faults.Count,
            vacancies.Count,
            vacancies.Count - lengths.Length,
            lengths.Length == 0 ? null : lengths[lengths.Length / 2],
            lengths.Length == 0 ? null : lengths[^1],
            faults.Select(fault => (fault.SettledNanoseconds - fault.HealedNanoseconds) / 1e6).DefaultIfEmpty().Max());
    }
}
