namespace Failover.Cli.Commands;

internal sealed class RequestsCommand : CliCommand
{
    private readonly Option<bool> _all = new("--all") { Description = "List every request, instead of a summary if there are many." };
    private readonly SelectorOptions _selector;

    public RequestsCommand()
        : base(
            "requests",
            "Lists the pending promotion requests, or shows one with its evidence.",
            new Example("requests", "Lists the pending requests."),
            new Example("requests dispatcher", "Shows the evidence without deciding."))
    {
        _selector = new SelectorOptions(this, Parsers.Election("Default: all elections.")) { IsAllByDefault = true };
        Options.Add(_all);
    }

    public override async Task RunAsync(Call call, CancellationToken cancellationToken)
    {
        switch (await _selector.ReadAndWarnAsync(call, _selector.ScopeOf(call).InState("vacant"), cancellationToken))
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
        ElectionStatus[] awaiting = [.. elections.Where(election => election.Request is not null)];
        IReadOnlyList<PromotionRequest> requests = [.. awaiting.Select(election => election.Request!)];
        if (call.IsJson)
        {
            call.Printer.Json(requests, FailoverJson.Default.IReadOnlyListPromotionRequest);
            return;
        }

        var selection = _selector.WordsOf(call);
        if (requests.Count > GroupedGrid.MaxRows && !call.Get(_all))
        {
            RequestView.Summarize(call.Printer, awaiting, selection);
            call.Printer.Line();
            VacancyView.Summarize(call.Printer, status with { Elections = elections }, selection);
            call.Printer.Line("List every request: ", Piece.Command($"{call.Repeat()} --all"));
        }
        else if (requests.Count > 0)
        {
            RequestView.List(call.Printer, awaiting, selection, call.Clock);
        }
        else
        {
            // An election can be vacant without a pending request.
            foreach (var line in RequestView.DescribeNone(_selector.MemberOf(call)))
            {
                call.Printer.Line(Advice.PiecesOf(line));
            }

            if (elections.Count(election => election.Leader is null) > VacancyView.MaxListed)
            {
                VacancyView.Summarize(call.Printer, status with { Elections = elections }, selection);
            }
            else if (status.Outage is null)
            {
                VacancyView.Print(call.Printer, elections, call.Clock);
            }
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
            if (RejectionAdvice.Of(election) is { } rejection)
            {
                call.Printer.Line();
                VacancyView.PrintSteps(call.Printer, VacancyView.StepsOf(call.Printer, election, rejection));
            }
            else if (election.Pause is not null || ApprovalChoice.Alternative([request]) is not null)
            {
                call.Printer.Line();
                call.Printer.Line("Next step: ", Piece.Command(VacancyView.DecisionOf(call.Printer, election)));
            }
        }
        else
        {
            var name = ElectionNames.Display(election.Name);
            call.Printer.Line($"No pending promotion request in {name}: {ElectionView.Headline(election).Text}.");
            VacancyView.Print(call.Printer, election.Outage is null ? [election] : [], call.Clock);
        }
    }
}
