namespace Failover.Cli.Output;

/// <summary>
/// Lays out a table: in full if it fits, otherwise without its optional columns, otherwise as one block per row. Words are never split.
/// </summary>
internal static class GridLayout
{
    private const string Gap = "  ";

    /// <summary>The minimum readable width of the last column.</summary>
    private const int MinLastColumnWidth = 24;

    /// <summary>Lays out the table for redirected output, with one line per row.</summary>
    public static IEnumerable<IReadOnlyList<Piece>> Unwrapped(Grid grid)
    {
        var table = Table(grid);
        var widths = table[0].Select((_, column) => NaturalWidth(table, column)).ToArray();
        return table.Select(row => Join(row, widths));
    }

    /// <summary>Lays out the table for a terminal of the given width.</summary>
    public static IEnumerable<IReadOnlyList<Piece>> Fit(Grid grid, int width)
    {
        var table = Table(grid);
        var columns = Enumerable.Range(0, grid.Columns.Count).ToList();
        foreach (var optional in grid.Optional.Select(name => grid.Columns.ToList().IndexOf(name)))
        {
            if (WidthOfLast(table, columns, width) is null)
            {
                columns.Remove(optional);
            }
        }

        if (WidthOfLast(table, columns, width) is not { } room)
        {
            return grid.Rows.SelectMany(row => Block(grid, row, width));
        }

        int[] widths = [.. columns.Select(column => NaturalWidth(table, column))];
        return table.SelectMany(row => Row([.. columns.Select(column => row[column])], widths, room));
    }

    private static List<Piece[]> Table(Grid grid) =>
        [[.. grid.Columns.Select(Piece.Quiet)], .. grid.Rows.Select(row => row.Select(Safe).ToArray())];

    private static Piece Safe(Piece piece) => piece with { Text = SafeText.Of(piece.Text) };

    private static int NaturalWidth(List<Piece[]> table, int column) => table.Max(row => LineBreaker.WidthOf(row[column].Text));

    /// <summary>Returns the width available to the last column, or null if these columns do not fit.</summary>
    private static int? WidthOfLast(List<Piece[]> table, List<int> columns, int width)
    {
        var room = width - columns[..^1].Sum(column => NaturalWidth(table, column) + Gap.Length);
        var needed = Math.Min(
            NaturalWidth(table, columns[^1]), Math.Max(MinLastColumnWidth, table.Max(row => LineBreaker.WidestWord(row[columns[^1]]))));
        return room >= needed ? room : null;
    }

    private static IEnumerable<IReadOnlyList<Piece>> Row(Piece[] row, int[] widths, int room)
    {
        var before = Join(row[..^1], widths[..^1]);
        var offset = new string(' ', widths[..^1].Sum(width => width + Gap.Length));
        return LineBreaker.Break([row[^1]], room, hang: 0)
            .Select((line, index) => (IReadOnlyList<Piece>)(index == 0 ? [.. before, Gap, .. line] : [offset, .. line]));
    }

    private static IReadOnlyList<Piece> Join(Piece[] row, int[] widths) =>
        [
            .. row.SelectMany(
                (cell, column) => new[] { column == 0 ? "" : Gap, cell, new string(' ', widths[column] - LineBreaker.WidthOf(cell.Text)) }),
        ];

    private static IEnumerable<IReadOnlyList<Piece>> Block(Grid grid, Piece[] row, int width)
    {
        var shown = Enumerable.Range(1, row.Length - 1)
            .Where(column => row[column].Text is not ("" or "-") && !grid.Optional.Contains(grid.Columns[column]))
            .ToArray();
        var labels = shown.Select(column => grid.Columns[column].ToLowerInvariant()).ToArray();
        var margin = Gap.Length + labels.Select(label => label.Length).DefaultIfEmpty().Max() + Gap.Length;
        return
        [
            [Safe(row[0])],
            .. shown.SelectMany(
                (column, index) =>
                    LineBreaker.Break([Gap, Piece.Quiet(labels[index].PadRight(margin - Gap.Length)), Safe(row[column])], width, margin)),
        ];
    }
}
