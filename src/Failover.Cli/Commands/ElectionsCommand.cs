namespace Failover.Cli.Commands;

internal sealed class ElectionsCommand : CliCommand
{
    private readonly Argument<string> _name = Parsers.Name(
        "name", "The election to show, with its candidates and history. Default: list all elections.", isOptional: true);

    private readonly ElectionFilter _filter;

    public ElectionsCommand()
        : base(
            "elections",
            "Lists the elections, or shows one with its candidates and recent terms.",
            new Example("elections", "Lists the elections."),
            new Example("elections dispatcher", "Shows one election."))
    {
        Arguments.Add(_name);
        _filter = new ElectionFilter(this);
    }

    public override async Task RunAsync(Call call, CancellationToken cancellationToken)
    {
        if (call.Get(_name) is { Length: > 0 } name)
        {
            _filter.RejectWith(call, name);
            await ShowAsync(call, name, cancellationToken);
            return;
        }

        var status = await call.GetStatusAndWarnAsync(cancellationToken);
        var elections = _filter.Select(call, status);
        if (call.IsJson)
        {
            call.Printer.Json(elections, FailoverJson.Default.IReadOnlyListElectionStatus);
        }
        else if (elections.Count == 0)
        {
            call.Printer.Line(_filter.IsSet(call) ? "No election matches the filter." : "No elections yet.");
        }
        else
        {
            ElectionGrid.Print(call.Printer, elections, call.Clock, isOutage: status.Outage is not null);
        }
    }

    private static async Task ShowAsync(Call call, string name, CancellationToken cancellationToken)
    {
        var election = await KnownNames.FindElectionAndWarnAsync(call, name, cancellationToken);
        if (call.IsJson)
        {
            call.Printer.Json(election, FailoverJson.Default.ElectionStatus);
            return;
        }

        ElectionView.Print(call.Printer, election, call.Clock);
    }
}
