using Failover.Cli.Output;

namespace Failover.Cli.Tests.Output;

public sealed class GridLayoutTests
{
    /// <summary>With this many rows, a layout that measures the columns again for each row hangs.</summary>
    [Fact]
    public async Task A_long_table_has_the_same_lines_in_a_wide_terminal_as_in_a_pipe()
    {
        var grid = new Grid("ELECTION", "STATE");
        for (var key = 0; key < 50_000; key++)
        {
            grid.Add($"tenant~{key}", "led");
        }

        var lines = await Task.Run(() => TextOf(GridLayout.Fit(grid, 80)), TestContext.Current.CancellationToken).SoonAsync();

        Assert.Equal("tenant~0      led", lines[1]);
        Assert.Equal(TextOf(GridLayout.Unwrapped(grid)), lines);
    }

    private static string[] TextOf(IEnumerable<IReadOnlyList<Piece>> lines) =>
        [.. lines.Select(line => string.Concat(line.Select(piece => piece.Text)).TrimEnd())];
}
