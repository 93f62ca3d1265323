namespace Failover.Cli.Commands;

internal sealed class RequestsCommand : CliCommand
{
    private readonly Argument<string> _election = Parsers.Name(
        "election", "The election whose request and evidence to show. Default: list all requests.", isOptional: true);

    private readonly ElectionFilter _filter;

    public RequestsCommand()
        : base(
            "requests",
            "Lists the pending promotion requests, or shows one with its evidence.",
            new Example("requests", "Lists the pending requests."),
            new Example("requests dispatcher", "Shows the evidence without deciding."))
    {
        Arguments.Add(_election);
        _filter = new ElectionFilter(this, hasState: false);
    }

    public override async Task RunAsync(Call call, CancellationToken cancellationToken)
    {
        if (call.Get(_election) is { Length: > 0 } name)
        {
            _filter.RejectWith(call, name);
            Show(call, await KnownNames.FindElectionAndWarnAsync(call, name, cancellationToken));
            return;
        }

        var status = await call.GetStatusAndWarnAsync(cancellationToken);
        var elections = _filter.Select(call, status);
        IReadOnlyList<PromotionRequest> requests = [.. elections.Select(election => election.Request).OfType<PromotionRequest>()];
        if (call.IsJson)
        {
            call.Printer.Json(requests, FailoverJson.Default.IReadOnlyListPromotionRequest);
            return;
        }

        if (requests.Count > 0)
        {
            RequestView.List(call.Printer, requests, call.Clock);
            return;
        }

        // An election can be vacant without a pending request.
        call.Printer.Line("No pending promotion requests.");
        if (status.Outage is null)
        {
            VacancyView.Print(call.Printer, elections, call.Clock);
        }
    }

    private static void Show(Call call, ElectionStatus election)
    {
        if (call.IsJson)
        {
            call.Printer.Json(election.Request is { } open ? [open] : [], FailoverJson.Default.IReadOnlyListPromotionRequest);
        }
        else if (election.Request is { } request)
        {
            RequestView.Print(call.Printer, election, request, call.Clock);
        }
        else
        {
            call.Printer.Line($"No pending promotion request in {election.Name}: {ElectionView.Headline(election).Text}.");
            VacancyView.Print(call.Printer, election.Outage is null ? [election] : [], call.Clock);
        }
    }
}
