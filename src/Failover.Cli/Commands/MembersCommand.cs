namespace Failover.Cli.Commands;

internal sealed class MembersCommand : CliCommand
{
    public MembersCommand()
        : base(
            "members",
            "Lists the members, or changes the voters. The list shows each member's session, addresses, labels, leaderships and " +
            "state (non-voting, drained or unhealthy).",
            new Example("members", "Lists the members."),
            new Example("members add n4 --reason 'a fourth machine'", "Adds n4 as a voter."),
            new Example("members replace n3 n4 --reason 'n3 burnt down'", "Replaces voter n3 with n4."))
    {
        Subcommands.Add(new MembersAddCommand());
        Subcommands.Add(new MembersRemoveCommand());
        Subcommands.Add(new MembersReplaceCommand());
        Subcommands.Add(new MembersMoveCommand());
    }

    public override async Task RunAsync(Call call, CancellationToken cancellationToken)
    {
        var (status, summary) = await StatusReport.ReadAsync(call, StatusScope.NoElections, showsAll: false, cancellationToken);
        StatusView.Warn(call.Printer, status);
        if (call.IsJson)
        {
            call.Printer.Json(status.Members, FailoverJson.Default.IReadOnlyListMemberStatus);
            return;
        }

        MemberView.Print(call.Printer, status, summary);
    }
}
