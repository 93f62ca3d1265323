namespace Failover.Cli.Commands;

internal sealed class ResumeCommand() : ElectionCommand(
    "resume",
    "Resumes a paused election.",
    ReasonRule.Optional,
    confirms: false,
    new Example("resume dispatcher", "Allows promotions again."))
{
    protected override Plan MakePlan(Call call, ElectionStatus election) => MakePlan(call, election.Name);

    protected override Plan MakePlan(Call call, string election) =>
        Plan.ForElection(election, "resume", new PlainBody(), $"Resume {election}?");
}
