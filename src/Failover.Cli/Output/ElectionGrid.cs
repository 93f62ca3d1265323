namespace Failover.Cli.Output;

/// <summary>Prints a table of elections.</summary>
internal static class ElectionGrid
{
    /// <summary>Prints every election, in the given order. During an outage, the recorded leaders are shown as former leaders.</summary>
    public static void Print(Printer printer, IEnumerable<ElectionStatus> elections, TimeProvider clock, bool isOutage) =>
        Print(printer, elections.Select(election => RowOf(election, clock, isOutage)));

    /// <summary>Prints the rows of a summary.</summary>
    public static void PrintRows(Printer printer, IEnumerable<StatusRow> rows, ClusterStatus status, TimeProvider clock) => Print(
        printer,
        rows.Select(row => row.Set is { } set
            ? RowOf(set, clock, isKnown: status.HasSession)
            : RowOf(row.Election!, clock, isOutage: status.Outage is not null)));

    /// <summary>Prints one row for all elections with the same leader and policy.</summary>
    public static void Summarize(Printer printer, IEnumerable<ElectionStatus> elections) => GroupedGrid.Print(
        printer, ["LEADER", "POLICY"], elections.Select(election => (election.Name, new[] { Leader(election), election.Policy.Name })));

    /// <summary>Counts the elections in each state that needs attention, for example <c>2 awaiting approval</c>.</summary>
    public static IEnumerable<string> CountStates(ElectionTotals totals)
    {
        (int Count, string State)[] states =
        [
            (totals.Requests - totals.RequestsWithoutCandidate, "awaiting approval"),
            (totals.RequestsWithoutCandidate, "awaiting a candidate and then approval"),
            (totals.Failing, "failing"),
            (totals.Paused, "paused"),
            (totals.Handovers, "in a handover"),
        ];
        return states.Where(state => state.Count > 0).Select(state => $"{Words.Number(state.Count)} {state.State}");
    }

    private static void Print(Printer printer, IEnumerable<Piece[]> rows)
    {
        var grid = new Grid("ELECTION", "LEADER", "TERM", "SINCE", "POLICY", "NOTE") { Optional = ["POLICY", "TERM"] };
        foreach (var row in rows)
        {
            grid.Add(row);
        }

        printer.Grid(grid);
    }

    private static Piece[] RowOf(ElectionStatus election, TimeProvider clock, bool isOutage) =>
    [
        Piece.Election(election.Name),
        isOutage ? Piece.Quiet(election.Leader is { } last ? $"none (last {last.Member})" : "none") : Leader(election),
        Words.Number(election.Term),
        Words.Ago(VacancyTime.Since(election), clock),
        election.Policy.Name,
        ElectionView.Note(election),
    ];

    private static Piece[] RowOf(SetSummary summary, TimeProvider clock, bool isKnown)
    {
        var set = summary.Status;
        List<string> notes = [.. CountStates(summary.Totals)];
        if (summary.LosingLeaders > 0)
        {
            notes.Add($"{Words.Number(summary.LosingLeaders)} losing leaders");
        }

        if (summary.PoliciesDiffer)
        {
            notes.Add(summary.Policies.Count == 1 ? "policies differ in their settings" : $"policies differ: {List(summary.Policies)}");
        }

        if (isKnown && set.Led > 0)
        {
            notes.Add(List(set.Leaders));
        }

        return
        [
            Piece.Strong(NameSyntax.GroupOf(set.Name) is null ? $"{set.Name}.*" : set.Name),
            isKnown
                ? new Piece($"{Words.Number(set.Led)} of {Words.Number(set.Count)} led", set.Led == set.Count ? Tone.Good : Tone.Bad)
                : Piece.Warning("unknown"),
            "-",
            Words.Ago(summary.Since, clock),
            summary.Policies.Count == 1 ? summary.Policies.Keys.First() : "mixed",
            new Piece(string.Join("; ", notes), summary.PoliciesDiffer ? Tone.Warning : Tone.Plain),
        ];
    }

    private static string List(IReadOnlyDictionary<string, int> counts) => string.Join(
        ", ", counts.OrderBy(count => count.Key, StringComparer.Ordinal).Select(count => $"{count.Key} {Words.Number(count.Value)}"));

    private static Piece Leader(ElectionStatus election) => election switch
    {
        { Leader: { } last, Outage: not null } => Piece.Warning($"unknown (last {last.Member})"),
        { Leader: { } leader } => Piece.Good($"{leader.Member}#{Words.Number(leader.Incarnation)}"),
        _ => Piece.Bad($"vacant: {VacancyText.WhileVacant(election.Cause)}"),
    };
}
