using Failover.Elections;

namespace Failover.Cli.Verbs;

internal sealed class PromoteVerb : ElectionActVerb
{
    private readonly Argument<string> _candidate = Parsers.Name("candidate", "The member to promote.");
    private readonly Option<long?> _term = Parsers.Number(
        "--expected-term",
        "The term that was decided on: the leader's or, in a vacancy, the last one. Default: the present one, which is shown first.",
        0);

    public PromoteVerb()
        : base(
            "promote",
            "Promotes a member into a vacancy without a request. With --force it first deposes a leader, " +
            "and waits until that one can act no more.",
            ReasonRule.Required,
            asks: true,
            new Example("promote dispatcher n2 --reason 'n1 will not come back'", "Shows who leads or led, and asks."),
            new Example(
                "promote dispatcher n2 --expected-term 41 --force --reason 'n1 hangs' --yes",
                "Deposes the leader of term 41, and only that one."))
    {
        Arguments.Add(_candidate);
        Options.Add(_term);
        Options.Add(Force = ForceOption("Depose a live leader, and override what can be overridden."));
    }

    protected override string? CandidateOf(Call call) => call.Get(_candidate);

    protected override Plan MakePlan(Call call, ElectionStatus election)
    {
        var candidate = CandidateOf(call, election)!;
        if (call.Get(_term) is { } given)
        {
            return MakePlan(call, election.Name, candidate, given);
        }

        if (election.Leader?.Member == candidate)
        {
            throw new CliException(
                ExitCode.Conflict,
                $"{candidate} leads {election.Name} already, in term {Words.Number(election.Term)}. Nothing was done.")
            {
                Outcome = OperatorOutcome.Conflict,
                Election = election.Name,
                Term = election.Term,
            };
        }

        if (!call.IsJson)
        {
            call.Printer.Line(Piece.Strong(election.Name), ": ", ElectionView.Headline(election));
        }

        var deposes =
            IsForced(call) && election.Leader is { } leader
                ? $"depose {leader.Member}, which leads in term {Words.Number(election.Term)}, and "
                : "";
        return MakePlan(election.Name, candidate, election.Term, deposes);
    }

    /// <summary>A dry run gets the same information from the coordinator.</summary>
    protected override async Task PreviewAsync(Call call, ElectionStatus election, CancellationToken cancellationToken)
    {
        if (!IsForced(call) || call.IsJson || call.Get(DryRun) || election.Leader?.Member is not { } leader)
        {
            return;
        }

        var elections = await call.Client.GetAsync<IReadOnlyList<ElectionStatus>>("elections", cancellationToken);
        string[] others =
            [.. elections.Where(other => other.Leader?.Member == leader && other.Name != election.Name).Select(other => other.Name)];
        if (others.Length > 0)
        {
            call.Printer.Remark(Piece.Warning(
                $"If {leader} is deposed, it also loses {Words.Count(others.Length, "other election")}: {OperatorRules.List(others)}."));
        }
    }

    protected override Plan? MakePlan(Call call, string election) =>
        call.Get(_term) is { } given ? MakePlan(call, election, call.Get(_candidate), given) : null;

    protected override IReadOnlyList<string> Advise(Call call, CliException error, ElectionStatus election) =>
        (error.Outcome, election.Leader) switch
        {
            (OperatorOutcome.Stale, _) => ["If you decide the same again:", call.Repeat(("--expected-term", Words.Number(election.Term)))],
            (OperatorOutcome.Conflict, not null) when !IsForced(call) =>
            [
                "A leader that answers is replaced by a hand-over:",
            $"failover hand-over {ShellWords.Quote(election.Name)} --target {ShellWords.Quote(call.Get(_candidate))}",
            "One that hangs is deposed with --force.",
        ],
            _ => base.Advise(call, error, election),
        };

    private Plan MakePlan(Call call, string election, string candidate, long term) =>
        MakePlan(election, candidate, term, IsForced(call) ? $"depose whoever leads in term {Words.Number(term)}, and " : "");

    private static Plan MakePlan(string election, string candidate, long term, string deposes)
    {
        var question = $"{deposes}promote {candidate} in {election}, after term {Words.Number(term)}?";
        return Plan.ForElection(
            election,
            "promote",
            new ActBody { Candidate = candidate, ExpectedTerm = term },
            char.ToUpperInvariant(question[0]) + question[1..]) with
        {
            Pins = [("--expected-term", Words.Number(term))],
        };
    }
}
