namespace Failover.Cli.Commands;

internal sealed class ElectionsCommand : CliCommand
{
    private readonly SelectorOptions _selector;

    public ElectionsCommand()
        : base(
            "elections",
            "Lists the elections, or shows one with its candidates and recent terms.",
            new Example("elections", "Lists the elections."),
            new Example("elections dispatcher", "Shows one election."),
            new Example("elections orders --state vacant", "Lists the partitions of orders that have no leader."))
    {
        _selector = new SelectorOptions(this, Parsers.Election("Default: all elections.", name: "name")) { IsAllByDefault = true };
    }

    public override async Task RunAsync(Call call, CancellationToken cancellationToken)
    {
        var scope = _selector.ScopeOf(call);
        switch (await _selector.ReadAndWarnAsync(call, call.IsJson ? scope.InFull() : scope, cancellationToken))
        {
            case Selection.One one:
                Show(call, one.Election);
                break;
            case Selection.Several several:
                List(call, several.Status, several.Elections);
                break;
        }
    }

    private void List(Call call, ClusterStatus status, IReadOnlyList<ElectionStatus> elections)
    {
        if (call.IsJson)
        {
            call.Printer.Json(elections, FailoverJson.Default.IReadOnlyListElectionStatus);
        }
        else if (elections.Count == 0)
        {
            call.Printer.Line(_selector.IsSet(call) ? "No election matches the filter." : "No elections yet.");
        }
        else
        {
            ElectionGrid.Print(call.Printer, elections, call.Clock, isOutage: status.Outage is not null);
        }
    }

    private static void Show(Call call, ElectionStatus election)
    {
        if (call.IsJson)
        {
            call.Printer.Json(election, FailoverJson.Default.ElectionStatus);
            return;
        }

        ElectionView.Print(call.Printer, election, call.Clock);
    }
}
