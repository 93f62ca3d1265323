namespace Failover.Cli.Commands;

internal sealed class PauseCommand : ElectionCommand
{
    private readonly Option<TimeSpan?> _for = Parsers.Duration(
        "--for", "The duration, for example 10m. Default: until resumed.", TimeSpan.FromSeconds(1), TimeSpan.FromDays(365));

    public PauseCommand()
        : base(
            "pause",
            "Suspends promotions and promotion requests. The current leader continues. It lasts until resumed or --for elapses.",
            ReasonRule.Required,
            confirms: false,
            new Example("pause dispatcher --for 10m --reason 'network maintenance'", "Pauses the election for ten minutes."),
            new Example("pause orders --reason 'schema migration'", "Pauses every partition of the set orders."))
    {
        Options.Add(_for);
    }

    protected override BulkWording WordingOf(Call call) => new(count => $"Pause {count}?", "paused", "already paused")
    {
        LaterKeys = group => $"Keys that the group {group} gains later are not paused.",
    };

    protected override BulkStep? StepOf(Call call, ElectionStatus election) =>
        BulkStep.Of(BulkForms.Pause, new BulkPauseBody { DurationMs = DurationMsOf(call) }, election);

    protected override Plan MakePlan(Call call, ElectionStatus election) => MakePlan(call, election.Name);

    protected override Plan MakePlan(Call call, string election) =>
        Plan.ForElection(election, "pause", new PauseBody { DurationMs = DurationMsOf(call) }, prompt: "");

    private long? DurationMsOf(Call call) => (long?)call.Get(_for)?.TotalMilliseconds;
}
