namespace Failover.Cli.Verbs;

internal sealed class MembersVerb : Verb
{
    public MembersVerb()
        : base(
            "members",
            "Lists the members: their sessions, addresses and labels, what they lead, and who has no vote, or is drained or unfit. The " +
            "commands below it change which of them vote.",
            new Example("members", "Lists the members."),
            new Example("members add n4 --reason 'a fourth machine'", "Gives n4 a vote."),
            new Example("members replace n3 n4 --reason 'n3 burnt down'", "Gives the vote of n3 to n4."))
    {
        Subcommands.Add(new MembersAddVerb());
        Subcommands.Add(new MembersRemoveVerb());
        Subcommands.Add(new MembersReplaceVerb());
        Subcommands.Add(new MembersMoveVerb());
    }

    public override async Task RunAsync(Call call, CancellationToken cancellationToken)
    {
        var members = (await call.GetStatusAndWarnAsync(cancellationToken)).Members;
        if (call.IsJson)
        {
            call.Printer.Json(members, FailoverJson.Default.IReadOnlyListMemberStatus);
            return;
        }

        StatusView.Members(call.Printer, members);
    }
}
