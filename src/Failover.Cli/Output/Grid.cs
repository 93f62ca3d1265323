namespace Failover.Cli.Output;

/// <summary>A text table. The last column contains prose, and wraps on a narrow terminal.</summary>
internal sealed class Grid(params string[] columns)
{
    private readonly List<Piece[]> _rows = [];

    public IReadOnlyList<string> Columns { get; } = columns;

    /// <summary>The columns to omit on a narrow terminal, least important first.</summary>
    public IReadOnlyList<string> Optional { get; init; } = [];

    public IReadOnlyList<Piece[]> Rows => _rows;

    public void Add(params Piece[] row)
    {
        if (row.Length != Columns.Count)
        {
            throw new ArgumentException($"The row has {row.Length} cells, but the grid has {Columns.Count} columns.", nameof(row));
        }

        _rows.Add(row);
    }
}
