namespace Failover.Cli.Commands;

internal sealed class MembersMoveCommand : MembershipCommand
{
    private readonly Argument<string> _address = Parsers.Address("address", "The new cluster address, as host:port.");

    public MembersMoveCommand()
        : base(
            "move",
            "Changes the cluster address of a voter on all members. The voter keeps its data directory.",
            new Example("members move n2 shop9.example:7101 --reason 'a new machine'", "Shows the change, and asks for confirmation.")) =>
        Arguments.Add(_address);

    protected override Plan MakePlan(Call call, string member, ClusterStatus? status)
    {
        var address = call.Get(_address);
        return Plan.ForMember(member, "move", $"Change the address of {member} to {address}?", new MoveBody { Address = address });
    }
}
