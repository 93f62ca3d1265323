namespace Failover.Cli.Commands;

internal sealed class HandOverCommand : ElectionCommand
{
    private readonly Option<string?> _target = Parsers.NameOption("--target", "The member to promote. Default: the best other candidate.");
    private readonly Option<long?> _term = Parsers.Number(
        "--expected-term", "Fail unless the election is in this term. Default: any term.", 1);

    public HandOverCommand()
        : base(
            "hand-over",
            "Transfers a leadership. The current leader stops and releases it before the successor is promoted.",
            ReasonRule.Optional,
            confirms: true,
            new Example("hand-over dispatcher --target n2", "Transfers the leadership to n2."),
            new Example("hand-over orders --member n1", "Transfers every partition of orders that n1 leads."),
            new Example("hand-over dispatcher --dry-run", "Shows which member would be promoted."))
    {
        Options.Add(_target);
        Options.Add(_term);
    }

    protected override string? CandidateOf(Call call) => call.Get(_target);

    protected override IEnumerable<Option> SingleOptions => [_term];

    protected override BulkWording WordingOf(Call call) => new(
        count => $"Hand over {count} to {CandidateOf(call) ?? "the best other candidates"}? Each has no leader during its handover.",
        "handed over",
        CandidateOf(call) is { } target ? $"vacant, or already led by {target}" : "vacant")
    {
        Consequence = "Balancing skips the new leaders, because an operator chose them. " +
            $"To move them too (add --approve if they require approval): {BalanceCommandOf(call)}",
    };

    protected override BulkStep? StepOf(Call call, ElectionStatus election) =>
        BulkStep.Of(BulkForms.HandOver, new BulkTargetBody { Target = CandidateOf(call, election) }, election);

    protected override Plan MakePlan(Call call, ElectionStatus election)
    {
        RequireLeader(call, election, "hand over");
        return MakePlan(call, election.Name, CandidateOf(call, election));
    }

    protected override Plan MakePlan(Call call, string election) => MakePlan(call, election, CandidateOf(call));

    protected override IReadOnlyList<string> Advise(Call call, Plan plan, CliException error, ElectionStatus election) =>
        error.Outcome == OperatorOutcome.Conflict && NeedsSeveralOperators(election)
            ? AdviseResignation(call, election)
            : base.Advise(call, plan, error, election);

    /// <summary>Keeps only the selection's names, because its member no longer leads the elections.</summary>
    private string BalanceCommandOf(Call call)
    {
        var names = Selector.WordsOf(call) with { Member = null, State = null };
        return $"{names.CommandLine("balance")} --include-chosen";
    }

    private Plan MakePlan(Call call, string election, string? target) => Plan.ForElection(
        election,
        "hand-over",
        new TargetBody { Target = target, ExpectedTerm = call.Get(_term) },
        $"Hand over {ElectionNames.Display(election)} to {target ?? "the best other candidate"}? There is no leader during the handover.");
}
