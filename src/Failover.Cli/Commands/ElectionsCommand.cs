namespace Failover.Cli.Commands;

internal sealed class ElectionsCommand : CliCommand
{
    private static readonly TimeSpan RankingTimeout = TimeSpan.FromSeconds(3);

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
                Show(call, one.Election, await ReadRankingAsync(call, one.Election, cancellationToken));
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

    /// <summary>Only the coordinator knows ranks, positions and leadership counts. Returns null if it cannot provide them now.</summary>
    private static async Task<IReadOnlyList<CandidateReport>?> ReadRankingAsync(
        Call call, ElectionStatus election, CancellationToken cancellationToken)
    {
        if (election.Outage is not null || election.Candidates.Count == 0)
        {
            return null;
        }

        // The election is known already, and must be shown promptly even while there is no coordinator.
        using var deadline = new CancellationTokenSource(RankingTimeout, call.Clock);
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, deadline.Token);
        try
        {
            var route = $"elections/{Uri.EscapeDataString(election.Name)}/explain";
            var explanation = await call.Client.GetFromAsync<Explanation>(call.Client.Current, route, linked.Token);
            return explanation.Term == election.Term ? explanation.Candidates : null;
        }
        catch (Exception error) when (error is CliException or OperationCanceledException && !cancellationToken.IsCancellationRequested)
        {
            return null;
        }
    }

    private static void Show(Call call, ElectionStatus election, IReadOnlyList<CandidateReport>? ranking)
    {
        if (call.IsJson)
        {
            var candidates = ranking?.OrderBy(candidate => candidate.Member, StringComparer.Ordinal).ToArray() ?? election.Candidates;
            call.Printer.Json(election with { Candidates = candidates }, FailoverJson.Default.ElectionStatus);
            return;
        }

        ElectionView.Print(call.Printer, election, call.Clock, ranking);
    }
}
