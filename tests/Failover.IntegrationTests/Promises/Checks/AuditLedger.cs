using Failover.Audit;

namespace Failover.IntegrationTests.Promises.Checks;

/// <summary>Reads the audit trail as a reviewer of an incident would. It applies the manual's rules, and none of the library's.</summary>
internal sealed class AuditLedger
{
    private readonly Dictionary<string, ElectionFacts> _elections = [];
    private readonly List<RecordedPromotion> _promotions = [];
    private readonly List<string> _wrongRetirements = [];
    private readonly List<Problem> _endedProblems = [];
    private readonly List<AuditRecord> _failures = [];
    private readonly List<AuditRecord> _losses = [];
    private readonly List<AuditRecord> _vacancyEnds = [];

    /// <summary>The command that drained each member, or null if it has been undrained.</summary>
    private readonly Dictionary<string, Signature?> _drains = [];

    public AuditLedger(IReadOnlyList<AuditRecord> records)
    {
        HasCoordinatorChanged = records.DistinctBy(record => (record.RaftTerm, record.Coordinator)).Count() > 1;
        foreach (var record in records)
        {
            if (record is { Election: { } election, Refused: false })
            {
                Apply(election, record);
            }
            else if (record.Verb is "drained" or "undrained")
            {
                _drains[record.Member!] = record.Verb == "drained" ? SignatureOf(record) : null;
            }
        }
    }

    public bool HasCoordinatorChanged { get; }

    public IReadOnlyList<RecordedPromotion> Promotions => _promotions;

    /// <summary>Describes the elections that the cluster retired although they had to be kept.</summary>
    public IReadOnlyList<string> WrongRetirements => _wrongRetirements;

    /// <summary>The vacancies and requests. The time before an election's first leader has no record.</summary>
    public IEnumerable<Problem> Problems => _endedProblems.Concat(_elections.Values.SelectMany(facts => facts.Since).SelectMany(ProblemOf));

    /// <summary>
    /// The elections whose terms have ended in three failures. No end is recorded, because a scenario is hardly longer than an incident.
    /// </summary>
    public IEnumerable<Problem> FailingWork => _failures.GroupBy(record => record.Election)
        .SelectMany(failures => failures.Skip(2).Take(1))
        .Select(third => new Problem("service-failing", third.Election!, third.At));

    /// <summary>The elections that have lost six leaders. As in <see cref="FailingWork"/>, no end is recorded.</summary>
    public IEnumerable<Problem> LeaderLosses => _losses.GroupBy(record => record.Election)
        .SelectMany(losses => losses.Skip(5).Take(1))
        .Select(sixth => new Problem(Problem.LeaderLosses, sixth.Election!, sixth.At));

    public ElectionFacts FactsOf(string election) => _elections.GetValueOrDefault(election) ?? new ElectionFacts();

    /// <summary>Returns when a promotion or a removal ended the vacancy, or null while it lasts.</summary>
    public DateTimeOffset? FindEndOf(Problem vacancy) =>
        _vacancyEnds.Find(record => record.Election == vacancy.Subject && record.At >= vacancy.Began)?.At;

    private static Problem[] ProblemOf(AuditRecord record) => record.Verb switch
    {
        "vacated" => [new Problem("nobody-leads", record.Election!, record.At)],
        "request-opened" => [new Problem("request-opened", record.Election!, record.At)],
        _ => [],
    };

    private static string? MemberOf(AuditRecord record) => record.Member?.Split('#')[0];

    private static Signature? SignatureOf(AuditRecord? record) =>
        record is { Actor: { } actor, Method: not "application" } ? new Signature(actor, record.Reason ?? "") : null;

    private static RecordedPromotion ReadPromotion(string election, AuditRecord record, ElectionFacts facts)
    {
        var member = MemberOf(record)!;
        var approvals = facts.Since.Where(earlier =>
            earlier.Verb == "request-approved" && (earlier.Request, earlier.Revision) == (record.Request, record.Revision));
        return new RecordedPromotion(election, record.Term, member, record.At)
        {
            PreviousTerm = facts.Last?.Term ?? 0,
            PreviousLeader = facts.Last?.Member,
            IsFirst = facts.Last is null,
            IsReturn = facts.Last?.Member == member
                && facts.Cause is VacancyCause.CrashConfirmed or VacancyCause.LeaseExpired
                    or VacancyCause.SessionReplaced or VacancyCause.Goodbye
                && !facts.Since.Exists(earlier => earlier.Verb == "request-rejected" && MemberOf(earlier) == member),
            ReleasedBy = facts.ReleasedBy,
            By = SignatureOf(record),
            Signatures = [.. approvals.Append(record).Select(SignatureOf).OfType<Signature>().Distinct()],
        };
    }

    private Signature? FindRelease(AuditRecord vacated, ElectionFacts facts)
    {
        var latest = facts.Since.FindLast(record => record.Verb is "hand-over-began" or "resignation-began" or "hand-over-aborted");
        if (latest is { Verb: not "hand-over-aborted" })
        {
            return SignatureOf(latest);
        }

        return vacated.Cause == VacancyCause.HandedOver ? _drains.GetValueOrDefault(MemberOf(vacated)!) : null;
    }

    private void Apply(string election, AuditRecord record)
    {
        var facts = _elections[election] = FactsOf(election);
        if (record.Verb is "promoted" or "election-removed")
        {
            // A vacancy that ends in the entry in which it began was never visible.
            var visible = facts.Since.Where(earlier => earlier.Index < record.Index);
            _endedProblems.AddRange(visible.SelectMany(ProblemOf).Select(problem => problem with { Ended = record.At }));
            _vacancyEnds.Add(record);
        }

        if (record is { Verb: "vacated", Cause: VacancyCause.ServiceFailed or VacancyCause.CrashConfirmed })
        {
            _failures.Add(record);
        }

        if (record is { Verb: "vacated", Cause: VacancyCause.LeaseExpired or VacancyCause.SessionReplaced or VacancyCause.Unhealthy })
        {
            _losses.Add(record);
        }

        switch (record.Verb)
        {
            case "promoted":
                facts.Last = ReadPromotion(election, record, facts);
                facts.Since.Clear();
                _promotions.Add(facts.Last);
                break;
            case "vacated":
                facts.ReleasedBy = FindRelease(record, facts);
                facts.Since.Add(record);
                break;
            case "paused" or "resumed":
                facts.IsPaused = record.Verb == "paused";
                break;
            case "policy-set":
                facts.HasOperatorPolicy = SignatureOf(record) is not null;
                break;
            case "election-removed" when record.Actor is null && facts.WhyKept is { } reason:
                // The facts stay, so that a key that returns does not count as a new election.
                _wrongRetirements.Add($"{election} was retired in audit record {record.Number}, despite {reason}");
                break;
            case "election-removed":
                _elections.Remove(election);
                break;
            default:
                facts.Since.Add(record);
                break;
        }
    }
}
