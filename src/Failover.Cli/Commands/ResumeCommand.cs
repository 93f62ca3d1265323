namespace Failover.Cli.Commands;

internal sealed class ResumeCommand() : ElectionCommand(
    "resume",
    "Resumes a paused election.",
    ReasonRule.Optional,
    confirms: false,
    new Example("resume dispatcher", "Allows promotions again."),
    new Example("resume --state paused", "Resumes every paused election."))
{
    protected override BulkWording WordingOf(Call call) => new(count => $"Resume {count}?", "resumed", "not paused");

    protected override BulkStep? StepOf(Call call, ElectionStatus election) =>
        BulkStep.Of(BulkForms.Resume, new BulkBody(), election);

    protected override Plan MakePlan(Call call, ElectionStatus election) => MakePlan(call, election.Name);

    protected override Plan MakePlan(Call call, string election) =>
        Plan.ForElection(election, "resume", new PlainBody(), prompt: "");
}
