using System.Text.RegularExpressions;

namespace Failover.Cli.Tests.Docs;

/// <summary>The CLI reference matches the command definitions. <c>FAILOVER_REWRITE=1</c> rewrites its generated parts.</summary>
public sealed partial class CliReferenceTests
{
    private const string Rewrite =
        "FAILOVER_REWRITE=1 dotnet test -c Release --project tests/Failover.Cli.Tests --filter-class '*CliReferenceTests'";

    private static readonly string Page = Path.Combine(Repository.Root, "docs", "reference", "cli.md");

    public static TheoryData<string> Commands() => [.. CommandReference.Paths];

    [Fact]
    public void The_page_is_up_to_date()
    {
        if (Environment.GetEnvironmentVariable("FAILOVER_REWRITE") == "1")
        {
            File.WriteAllText(Page, CliReference.Update(ReadPage()));
        }

        var page = ReadPage();
        Assert.True(page == CliReference.Update(page), $"docs/reference/cli.md is outdated. To rewrite it, run: {Rewrite}");
    }

    [Fact]
    public void Rewriting_restores_an_option_and_keeps_the_prose()
    {
        var page = CliReference.Update(ReadPage());
        var outdated = page.Replace("| `--cluster-id", "| `--cluster", StringComparison.Ordinal);

        Assert.NotEqual(page, outdated);
        Assert.Equal($"Before.\n{page}After.\n", CliReference.Update($"Before.\n{outdated}After.\n"));
    }

    [Fact]
    public void Rewriting_adds_a_command_that_the_page_lacks()
    {
        var page = CliReference.Update("# CLI reference\n");

        Assert.All(CommandReference.Paths, path => Assert.Contains($"\n### {path}\n", page, StringComparison.Ordinal));
    }

    [Theory]
    [MemberData(nameof(Commands))]
    public async Task Every_option_of_the_help_has_a_row(string path)
    {
        var tool = new Tool();
        Assert.Equal(0, await tool.RunAsync([.. path.Split(' '), "--help"]));

        var options = OptionInHelp().Matches(tool.Out.Text).Select(match => match.Groups[1].Value).Except(["--help"]).ToArray();
        var named = new CommandReference(path).Describe() + CommandReference.DescribeGlobalOptions();
        var tables = named + CommandReference.DescribeSelector() + CommandReference.DescribeChangeOptions();

        Assert.NotEmpty(options);
        Assert.All(options, option => Assert.Matches($@"(?m)^\| `{option}[ `]", tables));
        Assert.All(options, option => Assert.Matches($@"{option}[\s`\]]", named));
    }

    [Fact]
    public void The_page_has_each_shared_row_once()
    {
        var lines = CliReference.Update(ReadPage()).Split('\n');
        var shared = (CommandReference.DescribeSelector() + CommandReference.DescribeChangeOptions()).Split('\n');

        Assert.All(shared.Where(row => row.StartsWith("| `", StringComparison.Ordinal)), row => Assert.Single(lines, line => line == row));
    }

    [Theory]
    [InlineData("wait", "--member")]
    [InlineData("policy set", "--name")]
    [InlineData("pause", "--yes")]
    [InlineData("approve", "--reason")]
    public void A_shared_option_with_another_meaning_keeps_its_row(string path, string option) =>
        Assert.Contains($"\n| `{option}", new CommandReference(path).Describe(), StringComparison.Ordinal);

    private static string ReadPage() => File.ReadAllText(Page).ReplaceLineEndings("\n");

    [GeneratedRegex(@"^  (?:-\S, )*(--[a-z-]+)", RegexOptions.Multiline)]
    private static partial Regex OptionInHelp();
}
