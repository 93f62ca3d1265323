namespace Failover.Cli.Output;

/// <summary>Summarizes many elections in a short table, with one row for all elections that have the same cells.</summary>
internal static class GroupedGrid
{
    /// <summary>The most rows that a summary has. A longer list of elections is summarized instead.</summary>
    public const int MaxRows = 20;

    public static void Print(Printer printer, string[] columns, IEnumerable<(string Election, Piece[] Cells)> rows)
    {
        var groups = rows.GroupBy(row => string.Join('\n', row.Cells.Select(cell => cell.Text)))
            .OrderByDescending(group => group.Count())
            .ToArray();
        var grid = new Grid(["COUNT", "ELECTIONS", .. columns]);
        foreach (var group in groups.Take(MaxRows))
        {
            var names = Words.Elections([.. group.Select(row => row.Election)], max: 2);
            grid.Add([Words.Number(group.Count()), Piece.Strong(names), .. group.First().Cells]);
        }

        printer.Grid(grid);
        if (groups.Length > MaxRows)
        {
            printer.Line(Piece.Quiet($"… and {CountText.Of(groups.Skip(MaxRows).Sum(group => group.Count()), "more election")}."));
        }
    }
}
