namespace Failover.Cli.Commands;

internal sealed class PolicyShowCommand : CliCommand
{
    private readonly SelectorOptions _selector;

    public PolicyShowCommand()
        : base("show", "Shows the policy of an election.", new Example("policy show dispatcher", "Shows every setting."))
    {
        _selector = new SelectorOptions(this, Parsers.Election());
    }

    public override async Task RunAsync(Call call, CancellationToken cancellationToken)
    {
        switch (await _selector.ReadAndWarnAsync(call, _selector.ScopeOf(call), cancellationToken))
        {
            case Selection.One one:
                Show(call, one.Election);
                break;
            case Selection.Several several:
                List(call, several.Elections);
                break;
        }
    }

    private static void List(Call call, IReadOnlyList<ElectionStatus> elections)
    {
        if (call.IsJson)
        {
            call.Printer.Json(
                [.. elections.Select(election => new ListedPolicy(election.Name, election.PolicyRevision, election.Policy))],
                CliJson.Default.IReadOnlyListListedPolicy);
            return;
        }

        GroupedGrid.Print(call.Printer, ["POLICY", "NOTE"], elections.Select(election => (election.Name, new[]
        {
            PolicyView.Describe(election.Policy),
            Piece.Warning(NoteOf(election)),
        })));
    }

    private static string? NoteOf(ElectionStatus election) => election switch
    {
        { IsPolicySetByOperator: true } => "set by an operator",
        { PolicyWaitsFor: { } awaited } => $"configured: {PolicyText.NameOfConfigured(election)}; the change waits for {awaited}",
        _ => PolicyView.Configured(election),
    };

    private static void Show(Call call, ElectionStatus election)
    {
        if (call.IsJson)
        {
            call.Printer.Json(election.Policy, FailoverJson.Default.PromotionPolicy);
            return;
        }

        call.Printer.Line(
            Piece.Election(election.Name),
            $", policy revision {Words.Number(election.PolicyRevision)}: ",
            PolicyView.Describe(election.Policy));
        foreach (var line in new[] { PolicyView.Configured(election), PolicyView.Origin(call.Printer, election) }.OfType<string>())
        {
            call.Printer.Line(Piece.Warning(line));
        }

        call.Printer.Line();
        var grid = new Grid("SETTING", "VALUE");
        foreach (var setting in PolicySetting.All)
        {
            grid.Add(setting.Option, Piece.Strong(setting.ValueIn(election.Policy)));
        }

        call.Printer.Grid(grid);
    }
}
