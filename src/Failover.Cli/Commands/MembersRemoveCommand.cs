namespace Failover.Cli.Commands;

internal sealed class MembersRemoveCommand() : MembershipCommand(
    "remove",
    "Removes a voter. If it is running, it continues as a non-voting member and can still lead.",
    new Example("members remove n5 --reason 'three are enough'", "Shows the resulting voters, and asks for confirmation."))
{
    protected override Argument<string> Removed => Member;

    protected override Plan MakePlan(Call call, string member, ClusterStatus? status) =>
        Plan.ForMember(member, "remove", $"Remove {member} from the voters?");
}
