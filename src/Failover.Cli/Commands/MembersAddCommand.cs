namespace Failover.Cli.Commands;

internal sealed class MembersAddCommand : MembershipCommand
{
    private readonly Option<string?> _address = AddressOption();

    public MembersAddCommand()
        : base(
            "add",
            "Adds a voter. The member must have joined the cluster and have a data directory.",
            new Example("members add n4 --reason 'a fourth machine' --dry-run", "Shows the resulting voters and fault tolerance."),
            new Example("members add n4 --reason 'a fourth machine'", "Shows the same, and asks for confirmation.")) =>
        Options.Add(_address);

    protected override Task ReportOutcomeAsync(Call call, Plan plan, CancellationToken cancellationToken) =>
        ShowAddressAsync(call, call.Get(Member), cancellationToken);

    protected override Argument<string> Added => Member;

    protected override Plan MakePlan(Call call, string member, ClusterStatus? status) =>
        Plan.ForMember(member, "add", $"Add {member} as a voter?", new AddBody { Address = call.Get(_address) });
}
