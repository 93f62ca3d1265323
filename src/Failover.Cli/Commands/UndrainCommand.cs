namespace Failover.Cli.Commands;

internal sealed class UndrainCommand() : MemberCommand(
    "undrain",
    "Makes a drained member eligible to lead again.",
    ReasonRule.Optional,
    confirms: false,
    new Example("undrain n1", "Returns n1 to service after maintenance."))
{
    protected override Plan MakePlan(Call call, string member, ClusterStatus? status) =>
        Plan.ForMember(member, "undrain", $"Undrain {member}?");
}
