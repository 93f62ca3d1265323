namespace Failover.Cli.Verbs;

internal sealed class MembersReplaceVerb : VoterActVerb
{
    private readonly Argument<string> _next = Parsers.Name(
        "next", "The member that gets its vote. It must have joined, and keep a data directory. Or the same one, if it lost its data.");
    private readonly Option<string?> _address = AddressOption();

    public MembersReplaceVerb()
        : base(
            "replace",
            "Gives the vote of a member that is gone to another, in one step. Refused while the first is alive.",
            new Example("members replace n3 n4 --reason 'n3 burnt down'", "Says who would vote then, and asks."),
            new Example("members replace n3 n3 --reason 'new disk'", "Lets n3 come back with an empty data directory."))
    {
        Arguments.Add(_next);
        Options.Add(_address);
    }

    protected override Plan MakePlan(Call call, string member, ClusterStatus? status)
    {
        var next = KnownNames.FindMember(call.Get(_next), status?.Members.Select(known => known.Name) ?? []);
        return Plan.ForMember(
            member,
            "replace",
            member == next ? $"Let {member} come back with an empty data directory?" : $"Give the vote of {member} to {next}?",
            new ActBody { Next = next, Address = call.Get(_address) });
    }

    protected override Task TellOutcomeAsync(Call call, Plan plan, CancellationToken cancellationToken)
    {
        var member = call.Get(Member);
        if (string.Equals(member, call.Get(_next), StringComparison.OrdinalIgnoreCase))
        {
            call.Printer.Remark(Piece.Warning(
                $"If Failover:Members of {member} lists only {member}, replace it with Failover:Join and Failover:ListenAddress before you " +
                "start it. Otherwise it bootstraps a second cluster, and leads until the others reach it."));
        }

        return ShowAddressAsync(call, call.Get(_next), cancellationToken);
    }
}
