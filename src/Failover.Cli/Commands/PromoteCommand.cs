using Failover.Elections;

namespace Failover.Cli.Commands;

internal sealed class PromoteCommand : ElectionCommand
{
    private readonly Argument<string> _candidate = Parsers.Name("candidate", "The member to promote.");
    private readonly Option<long?> _term = Parsers.Number(
        "--expected-term",
        "Fail unless this is the leader's term or, in a vacancy, the last term. Default: the current term, which is shown first.",
        0);

    public PromoteCommand()
        : base(
            "promote",
            "Promotes a member without a promotion request. With --force, first deposes the current leader " +
            "and waits until it can no longer act.",
            ReasonRule.Required,
            confirms: true,
            new Example("promote dispatcher n2 --reason 'n1 will not come back'", "Shows the current state, and asks for confirmation."),
            new Example(
                "promote dispatcher n2 --expected-term 41 --force --reason 'n1 hangs' --yes",
                "Deposes the leader only if the term is still 41."))
    {
        Election.Description = Parsers.ElectionForms;
        Arguments.Add(_candidate);
        Options.Add(_term);
        Change.AddForce("Depose the current leader, and ignore objections that can be overridden.");
    }

    protected override string? CandidateOf(Call call) => call.Get(_candidate);

    protected override IEnumerable<Option> SingleOptions => [_term, Change.Force!];

    protected override BulkWording WordingOf(Call call) =>
        new(count => $"Promote {CandidateOf(call)} in {count}?", "promoted", "not vacant");

    protected override BulkStep? StepOf(Call call, ElectionStatus election) =>
        BulkStep.Of(BulkForms.Promote, new BulkPromoteBody { Candidate = CandidateOf(call, election)! }, election) is { } step
            ? step with { Objection = FindObjection(call, election) }
            : null;

    protected override Plan MakePlan(Call call, ElectionStatus election)
    {
        var candidate = CandidateOf(call, election)!;
        if (election.Leader?.Member != candidate && FindObjection(call, election) is { } objection)
        {
            throw objection;
        }

        if (call.Get(_term) is { } given)
        {
            return MakePlan(call, election.Name, candidate, given);
        }

        if (election.Leader?.Member == candidate)
        {
            throw new CliException(
                ExitCode.Conflict,
                $"{candidate} already leads {election.Name} in term {Words.Number(election.Term)}. Nothing was done.")
            {
                Outcome = OperatorOutcome.Conflict,
                Election = election.Name,
                Term = election.Term,
            };
        }

        var deposes =
            Change.IsForced(call) && election.Leader is { } leader
                ? $"depose {leader.Member}, which leads in term {Words.Number(election.Term)}, and "
                : "";
        return MakePlan(call, election.Name, candidate, election.Term, deposes);
    }

    protected override async Task PreviewAsync(Call call, ElectionStatus election, CancellationToken cancellationToken)
    {
        if (call.IsJson || election.Leader?.Member == CandidateOf(call, election))
        {
            return;
        }

        if (call.Get(_term) is null)
        {
            call.Printer.Line(Piece.Election(election.Name), ": ", ElectionView.Headline(election));
        }

        // A dry run gets the same information from the coordinator.
        if (!Change.IsForced(call) || call.Get(Change.DryRun) || election.Leader?.Member is not { } leader)
        {
            return;
        }

        var led = new StatusScope(new ElectionSelector { Member = leader, State = "led" });
        var elections = (await call.GetStatusAsync(led, cancellationToken)).Elections;
        string[] others =
        [
            .. elections.Where(other => other.Leader?.Member == leader && other.Name != election.Name)
                .Select(other => ElectionNames.Display(other.Name)),
        ];
        if (others.Length > 0)
        {
            call.Printer.Note(Piece.Warning(
                $"If {leader} is deposed, it also loses {CountText.Of(others.Length, "other election")}: {OperatorRules.List(others)}."));
        }
    }

    protected override Plan? MakePlan(Call call, string election) =>
        call.Get(_term) is { } given ? MakePlan(call, election, call.Get(_candidate), given) : null;

    protected override IReadOnlyList<string> Advise(Call call, Plan plan, CliException error, ElectionStatus election) =>
        (error.Outcome, election.Leader) switch
        {
            (OperatorOutcome.Stale, _) => ["To retry in the current term:", call.Repeat(("--expected-term", Words.Number(election.Term)))],
            (OperatorOutcome.Conflict, _) when NeedsSeveralOperators(election) => AdviseResignation(call, election),
            (OperatorOutcome.Conflict, not null) when !Change.IsForced(call) =>
            [
                "To replace a responsive leader, use a handover:",
                $"failover hand-over {call.Printer.ArgumentsOf(election.Name)} --target {ShellWords.Quote(call.Get(_candidate))}",
                "To depose a hung leader, add --force.",
            ],
            _ => base.Advise(call, plan, error, election),
        };

    /// <summary>A prompt must not offer a promotion that the policy forbids. Without a prompt, the cluster rejects and audits it.</summary>
    private CliException? FindObjection(Call call, ElectionStatus election)
    {
        if (!Change.NeedsConfirmation(call) || !ApprovalOverride.IsNeeded(election.Policy))
        {
            return null;
        }

        var approvals = Words.Number(election.Policy.Approvals);
        return new CliException(ExitCode.Conflict, $"The policy requires {approvals} approvals, so one operator cannot promote.")
        {
            Outcome = OperatorOutcome.Conflict,
            Election = election.Name,
            Term = election.Term,
            Next = election.Leader is null ? VacancyView.Advise(call.Printer, election) : AdviseResignation(call, election),
        };
    }

    private Plan MakePlan(Call call, string election, string candidate, long term) =>
        MakePlan(call, election, candidate, term, Change.IsForced(call) ? $"depose the leader of term {Words.Number(term)}, and " : "");

    private Plan MakePlan(Call call, string election, string candidate, long term, string deposes)
    {
        var prompt = $"{deposes}promote {candidate} in {ElectionNames.Display(election)}, after term {Words.Number(term)}?";
        return Plan.ForElection(
            election,
            "promote",
            new PromoteBody { Candidate = candidate, ExpectedTerm = term, Force = Change.IsForced(call) },
            char.ToUpperInvariant(prompt[0]) + prompt[1..]) with
        {
            Pins = [("--expected-term", Words.Number(term))],
        };
    }
}
