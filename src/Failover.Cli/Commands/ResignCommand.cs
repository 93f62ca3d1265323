namespace Failover.Cli.Commands;

internal sealed class ResignCommand : ElectionCommand
{
    private readonly Option<long?> _term = Parsers.Number(
        "--expected-term", "Fail unless the election is in this term. Default: any term.", 1);

    public ResignCommand()
        : base(
            "resign",
            "Makes the leader resign. The election's policy chooses the successor, and may require approval.",
            ReasonRule.Required,
            confirms: true,
            new Example("resign dispatcher --reason 'the leader has a bad disk'", "Asks for confirmation first."))
    {
        Options.Add(_term);
    }

    protected override IEnumerable<Option> SingleOptions => [_term];

    protected override bool ReleasesLeaders => true;

    protected override BulkWording WordingOf(Call call) => new(count => $"Make the leaders of {count} resign?", "released", "vacant")
    {
        NextStep = selection => $"{StuckLeaderText.Remedy("its member")}. To review the current state: {selection.StatusLine()}",
    };

    /// <summary>A conflict under a leader means that this resignation has timed out, or that another one is still waiting.</summary>
    protected override IReadOnlyList<string> Advise(Call call, Plan plan, CliException error, ElectionStatus election) =>
        error.Outcome == OperatorOutcome.Conflict && election.Leader is { } leader
            ? [$"{StuckLeaderText.Remedy(leader.Member)}."]
            : base.Advise(call, plan, error, election);

    protected override BulkStep? StepOf(Call call, ElectionStatus election) =>
        BulkStep.Of(BulkForms.Resign, new BulkBody(), election);

    protected override string HandOverCommandOf(Call call) => $"failover hand-over {Selector.WordsOf(call)}";

    protected override Plan MakePlan(Call call, ElectionStatus election) => MakePlan(call, election.Name);

    protected override Plan MakePlan(Call call, string election) => Plan.ForElection(
        election,
        "resign",
        new ResignBody { ExpectedTerm = call.Get(_term) },
        $"Make the leader of {ElectionNames.Display(election)} resign?");
}
