using Failover.Cli.Output;

namespace Failover.Cli.Tests.Output;

/// <summary>Terminals are narrow: over ssh, in a split window, on a phone.</summary>
public sealed class ScreenTests
{
    private const string Address = "https://n2.internal.example.com:18443/ops";

    [Theory]
    [InlineData("status", 80)]
    [InlineData("status", 60)]
    [InlineData("members", 80)]
    [InlineData("members", 60)]
    [InlineData("elections", 60)]
    [InlineData("elections dispatcher", 60)]
    [InlineData("requests", 60)]
    [InlineData("requests dispatcher", 80)]
    [InlineData("requests dispatcher", 60)]
    [InlineData("explain dispatcher", 60)]
    [InlineData("audit list", 80)]
    [InlineData("audit list", 60)]
    [InlineData("policy show dispatcher", 60)]
    public async Task Lines_fit_and_no_word_is_broken(string line, int width)
    {
        var whole = await ShowAsync(line, width, isTerminal: false);
        var shown = await ShowAsync(line, width, isTerminal: true);

        Assert.All(shown.Split('\n'), text => Assert.True(text.Length <= width, text));
        var words = whole.Split([' ', '\n'], StringSplitOptions.RemoveEmptyEntries).Select(Bare).ToHashSet();
        Assert.All(shown.Split([' ', '\n'], StringSplitOptions.RemoveEmptyEntries).Where(IsValue), word => Assert.Contains(Bare(word), words));
    }

    [Theory]
    [InlineData("status", 80)]
    [InlineData("members", 60)]
    public async Task An_address_can_be_copied(string line, int width) =>
        Assert.Contains(Address, await ShowAsync(line, width, isTerminal: true), StringComparison.Ordinal);

    [Fact]
    public async Task A_record_is_a_line_with_the_reason_below()
    {
        var shown = await ShowAsync("audit list --limit 1", 80, isTerminal: true);

        Assert.Equal("2026-03-01 12:00:03Z #3 promoted dispatcher, term 3: n1#4 -> n2#3\n  by alice at 10.0.0.1; because; vacant for 12.5 ms\n", shown);
    }

    [Fact]
    public async Task Piped_output_has_one_line_per_row_at_any_width()
    {
        var shown = await ShowAsync("members", 40, isTerminal: false);

        Assert.Equal(4, shown.TrimEnd('\n').Split('\n').Length);
        Assert.StartsWith("MEMBER  SESSION  CLUSTER ADDRESS  ADDRESS  ", shown, StringComparison.Ordinal);
    }

    [Fact]
    public void A_command_line_is_never_broken()
    {
        var lines = LineBreaker.Break(["  See the evidence, and decide: ", Piece.Command("failover approve dispatcher")], 40);

        Assert.Equal(["  See the evidence, and decide:", "    failover approve dispatcher"], lines.Select(line => string.Concat(line.Select(piece => piece.Text)).TrimEnd()));
    }

    private static async Task<string> ShowAsync(string line, int width, bool isTerminal)
    {
        var cluster = new FakeCluster { Election = FakeCluster.Vacant() };
        cluster.Members = [.. cluster.Members.Select(known => known.Name == "n2" ? known with { Address = Address } : known)];
        await using var member = await FakeMember.StartAsync(cluster);
        var tool = new Tool(member) { IsTerminal = isTerminal, Width = width }.With("NO_COLOR", "1");

        Assert.Equal(0, await tool.RunAsync(line.Split(' ')));

        return tool.Out.Text;
    }

    /// <summary>The cluster's texts. A block's labels are the column headings in lower case.</summary>
    private static bool IsValue(string word) => word.Any(letter => char.IsDigit(letter) || letter is ':' or '/' or '=');

    private static string Bare(string word) => word.Trim('#', '.', ',', ';', ':', '(', ')');
}
