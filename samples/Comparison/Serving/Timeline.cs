using Comparison.Columns;
using Comparison.Experiments;
using Comparison.Measuring;
using Comparison.Phones;

namespace Comparison.Serving;

/// <summary>A period of one cluster, as its lane plots it. All times are in seconds before the end of the period.</summary>
/// <param name="PerSecond">Tasks done in each second, the newest last.</param>
/// <param name="PerSecondAgo">When the newest of those seconds ended.</param>
/// <param name="Vacancies">The start and end of each vacancy.</param>
/// <param name="Led">The leaderships.</param>
/// <param name="Coordinators">The coordinators, with Raft's terms.</param>
/// <param name="Leases">The leaders' leases.</param>
/// <param name="Votes">The votes from phones.</param>
internal sealed record Timeline(
    IReadOnlyList<double> PerSecond,
    double PerSecondAgo,
    IReadOnlyList<IReadOnlyList<double>> Vacancies,
    IReadOnlyList<LeadershipSnapshot> Led,
    IReadOnlyList<LeadershipSnapshot> Coordinators,
    IReadOnlyList<LeaseSnapshot> Leases,
    IReadOnlyList<VoteSnapshot> Votes)
{
    public static Timeline Empty { get; } = new([], 0, [], [], [], [], []);

    /// <param name="column">The cluster.</param>
    /// <param name="classroom">The class with its phones, or null.</param>
    /// <param name="end">The end of the period, in nanoseconds.</param>
    /// <param name="seconds">The length of the period.</param>
    public static Timeline Of(Column column, Classroom? classroom, long end, int seconds)
    {
        var start = end - (seconds * 1_000_000_000L);
        return new Timeline(
            column.Work.PerSecond(end, seconds),
            end % 1_000_000_000 / 1e9,
            [
                .. column.Ledger.Vacancies(Math.Max(start, column.CountedFrom), end)
                    .Where(vacancy => vacancy.Began < end)
                    .Select(vacancy => (IReadOnlyList<double>)[Ago(vacancy.Began), Ago(vacancy.Until)]),
            ],
            Shown(column.Ledger.Spans()),
            Shown(column.Raft.Coordinators()),
            [
                .. column.Ledger.Leases()
                    .Where(lease => lease.Began < end && lease.Ended > start)
                    .Select(lease =>
                        new LeaseSnapshot(Ago(lease.Began), Ago(lease.Renewed), (end - lease.Expires) / 1e9, Ago(lease.Ended))),
            ],
            [
                .. (classroom?.Votes(column.Mode.Key) ?? [])
                    .Where(vote => vote.At > start && vote.At <= end)
                    .Select(vote => new VoteSnapshot(Ago(vote.At), vote.Approves, vote.Waits)),
            ]);

        double Ago(long at) => Math.Max(0, end - at) / 1e9;

        LeadershipSnapshot[] Shown(IEnumerable<LeaderSpan> spans) =>
        [
            .. spans.Where(span => span.Began < end && (span.Ended ?? end) > start)
                .Select(span => new LeadershipSnapshot(span.Instance.Member, span.Term, Ago(span.Began), Ago(span.Ended ?? end))),
        ];
    }

    /// <summary>
    /// Returns only what the members have reported since a surprise began. The throughput, the lease and the true start of the vacancy are
    /// omitted, because they would reveal the fault: a partitioned leader works until its lease expires, and a frozen one does not.
    /// </summary>
    /// <param name="surprise">The surprise.</param>
    /// <param name="vacantSeconds">How long the members have been reporting a vacancy, or 0.</param>
    /// <param name="end">The end of the period, in nanoseconds.</param>
    public Timeline AsReported(Experiment surprise, double vacantSeconds, long end)
    {
        var began = (end - surprise.Began) / 1e9;
        var vacancies = Vacancies.Where(vacancy => vacancy[0] > began).ToList();
        if (vacantSeconds > 0)
        {
            vacancies.Add([vacantSeconds, 0]);
        }

        return this with
        {
            PerSecond = [],
            Coordinators = [],
            Leases = [],
            Vacancies = vacancies,
            Led = [.. Led.Where(span => span.From > began).Select(span => span.To > began ? span : span with { To = vacantSeconds })],
        };
    }
}
