namespace Failover.Cli.Commands;

internal sealed class DrillCommand : ElectionCommand
{
    private readonly Option<string?> _target = Parsers.NameOption(
        "--target", "The temporary leader. Default: the best other candidate.");
    private readonly Option<long?> _term = Parsers.Number(
        "--expected-term", "Fail unless the election is in this term. Default: any term.", 1);

    public DrillCommand()
        : base(
            "drill",
            "Rehearses a failover. It hands the leadership over and back, and measures both gaps without a leader.",
            ReasonRule.Optional,
            confirms: true,
            new Example("drill dispatcher", "Asks for confirmation, runs the drill, and shows both gaps."),
            new Example("drill dispatcher --target n3 --yes --output json", "For a monthly job."))
    {
        Options.Add(_target);
        Options.Add(_term);
    }

    // A drill makes two handovers, each of which waits for the application to release.
    public override TimeSpan DefaultTimeout(ParseResult parse) => TimeSpan.FromMinutes(2);

    protected override string? CandidateOf(Call call) => call.Get(_target);

    protected override IEnumerable<Option> SingleOptions => [_term];

    protected override BulkWording WordingOf(Call call) => new(
        count => $"Rehearse a failover of {count} and back? Each handover briefly leaves no leader.",
        "drilled",
        CandidateOf(call) is { } target ? $"vacant, or already led by {target}" : "vacant");

    protected override BulkStep? StepOf(Call call, ElectionStatus election) =>
        BulkStep.Of(BulkForms.Drill, new BulkTargetBody { Target = CandidateOf(call, election) }, election);

    protected override Plan MakePlan(Call call, ElectionStatus election)
    {
        RequireLeader(call, election, "hand over");
        return MakePlan(call, election.Name, CandidateOf(call, election));
    }

    protected override Plan MakePlan(Call call, string election) => MakePlan(call, election, CandidateOf(call));

    protected override void Print(Call call, OperatorResult result)
    {
        if (call.IsJson || result.GapsMs is not [var there, var back])
        {
            base.Print(call, result);
            return;
        }

        base.Print(call, result with { Message = ResultText.WithoutGaps(result.Message) });
        call.Printer.Line($"Time without a leader: {Words.Milliseconds(there)} handing over, {Words.Milliseconds(back)} handing back.");
    }

    private Plan MakePlan(Call call, string election, string? target) => Plan.ForElection(
        election,
        "drill",
        new TargetBody { Target = target, ExpectedTerm = call.Get(_term) },
        $"Rehearse a failover of {ElectionNames.Display(election)} to {target ?? "the best other candidate"} and back? " +
        "Each handover briefly leaves no leader.");
}
