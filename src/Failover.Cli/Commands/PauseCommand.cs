namespace Failover.Cli.Commands;

internal sealed class PauseCommand : ElectionCommand
{
    private const string NoSuccessor = "If the leader loses its lease, no member leads until the pause ends.";

    private readonly Option<TimeSpan?> _for = Parsers.Duration(
        "--for", "The duration, for example 10m. Default: until resumed.", TimeSpan.FromSeconds(1), TimeSpan.FromDays(365));

    public PauseCommand()
        : base(
            "pause",
            $"Suspends promotions and promotion requests. The current leader continues. {NoSuccessor}",
            ReasonRule.Required,
            confirms: false,
            new Example("pause dispatcher --for 10m --reason 'the standbys lag'", "Starts no new leader for ten minutes."),
            new Example(
                "pause orders --reason 'the standbys lag'", "Pauses every partition of orders. To stop their work, also run resign."))
    {
        Options.Add(_for);
    }

    protected override BulkWording WordingOf(Call call) => new(count => $"Pause {count}?", "paused", "already paused")
    {
        LaterKeys = group => $"Keys that the group {group} gains later are not paused.",
        Effect = paused => [" ", .. DescribeLeaders([.. paused.Select(report => report.Before!)], Selector.WordsOf(call).ToString())],
    };

    protected override BulkStep? StepOf(Call call, ElectionStatus election) =>
        BulkStep.Of(BulkForms.Pause, new BulkPauseBody { DurationMs = DurationMsOf(call) }, election);

    protected override Plan MakePlan(Call call, ElectionStatus election) => MakePlan(call, election.Name);

    protected override Plan MakePlan(Call call, string election) =>
        Plan.ForElection(election, "pause", new PauseBody { DurationMs = DurationMsOf(call) }, prompt: "");

    protected override async Task ReportOutcomeAsync(Call call, Plan plan, CancellationToken cancellationToken)
    {
        try
        {
            var election = await call.GetElectionAsync(plan.Subject, cancellationToken);
            call.Printer.Line(DescribeLeaders([election], call.Printer.ArgumentsOf(election.Name)));
        }
        catch (CliException)
        {
            // The election is paused, and an operator who may pause it need not be allowed to read it.
            call.Printer.Line(Piece.Warning($"A pause stops no leader. If there is one, its services keep running. {NoSuccessor}"));
        }
    }

    /// <summary>States who keeps leading, because "paused" suggests that the work has stopped.</summary>
    private static Piece[] DescribeLeaders(ElectionStatus[] elections, string selection)
    {
        string[] leaders = [.. elections.Select(election => election.Leader?.Member).OfType<string>()];
        if (leaders.Length == 0)
        {
            return ["No member leads, and none is promoted until the pause ends."];
        }

        string[] distinct = [.. leaders.Distinct().Order(StringComparer.Ordinal)];
        var subject = elections is [var only] ? ElectionNames.Display(only.Name) : $"{Words.Number(leaders.Length)} of them";
        var verb = distinct is [_] ? "keeps" : "keep";
        return
        [
            Piece.Warning($"{Words.List(distinct, max: 3)} {verb} leading {subject}, so the work continues. {NoSuccessor}"),
            " To stop the work: ",
            Piece.Command($"failover resign {selection} --reason TEXT"),
        ];
    }

    private long? DurationMsOf(Call call) => (long?)call.Get(_for)?.TotalMilliseconds;
}
