namespace Failover.Cli.Verbs;

internal sealed class MembersAddVerb : VoterActVerb
{
    private readonly Option<string?> _address = AddressOption();

    public MembersAddVerb()
        : base(
            "add",
            "Gives a vote to a member that has joined and keeps a data directory.",
            new Example("members add n4 --reason 'a fourth machine' --dry-run", "Says who would vote, and how many of them may fail."),
            new Example("members add n4 --reason 'a fourth machine'", "Says so too, and asks.")) =>
        Options.Add(_address);

    protected override Task TellOutcomeAsync(Call call, Plan plan, CancellationToken cancellationToken) =>
        ShowAddressAsync(call, call.Get(Member), cancellationToken);

    protected override Plan MakePlan(Call call, string member, ClusterStatus? status) =>
        Plan.ForMember(member, "add", $"Give {member} a vote?", new ActBody { Address = call.Get(_address) });
}
