namespace Failover.Cli.Commands;

internal sealed class MembersReplaceCommand : MembershipCommand
{
    private readonly Argument<string> _next = Parsers.Name(
        "next", "The new voter, which must have joined and have a data directory. Repeat the first name if that voter lost its data.");
    private readonly Option<string?> _address = AddressOption();

    public MembersReplaceCommand()
        : base(
            "replace",
            "Replaces a failed voter with another member in one step. Fails if the old voter is still running.",
            new Example("members replace n3 n4 --reason 'n3 burnt down'", "Shows the resulting voters, and asks for confirmation."),
            new Example("members replace n3 n3 --reason 'new disk'", "Allows n3 to rejoin with an empty data directory."))
    {
        Arguments.Add(_next);
        Options.Add(_address);
    }

    protected override Argument<string> Removed => Member;

    protected override Argument<string> Added => _next;

    protected override Plan MakePlan(Call call, string member, ClusterStatus? status)
    {
        var next = KnownNames.FindMember(call.Get(_next), status?.Members.Select(known => known.Name) ?? []);
        return Plan.ForMember(
            member,
            "replace",
            member == next ? $"Allow {member} to rejoin with an empty data directory?" : $"Replace voter {member} with {next}?",
            new ReplaceBody { Next = next, Address = call.Get(_address) });
    }

    protected override Task ReportOutcomeAsync(Call call, Plan plan, CancellationToken cancellationToken)
    {
        var member = call.Get(Member);
        if (string.Equals(member, call.Get(_next), StringComparison.OrdinalIgnoreCase))
        {
            call.Printer.Note(Piece.Warning(
                $"If Failover:Members of {member} lists only {member}, replace it with Failover:Join and Failover:ListenAddress " +
                "before you start it. Otherwise it bootstraps a second cluster, and leads until the others reach it."));
        }

        return ShowAddressAsync(call, call.Get(_next), cancellationToken);
    }
}
