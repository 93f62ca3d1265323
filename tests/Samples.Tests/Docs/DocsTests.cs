using System.Text.RegularExpressions;

namespace Samples.Tests.Docs;

/// <summary>What the manual says of itself: links lead somewhere, lines fit a screen, and figures agree.</summary>
public sealed partial class DocsTests
{
    private const int LongestLine = 120;

    public static TheoryData<string> Pages() => [.. Directory.EnumerateFiles(Repository.Root, "*.md", SearchOption.AllDirectories)
        .Select(file => Path.GetRelativePath(Repository.Root, file).Replace('\\', '/'))
        // Reports are written by programs.
        .Where(file => !file.EndsWith("-report.md", StringComparison.Ordinal))
        .Where(file => !file.StartsWith("artifacts/", StringComparison.Ordinal) && !file.StartsWith('.'))
        .Order(StringComparer.Ordinal)];

    [Theory]
    [MemberData(nameof(Pages))]
    public void Links_lead_to_files_and_headings(string page)
    {
        var text = File.ReadAllText(Path.Combine(Repository.Root, page));
        var broken = Link().Matches(CodeBlock().Replace(text, ""))
            .Select(match => match.Groups[1].Value)
            .Where(target => !target.Contains("://", StringComparison.Ordinal) && !target.StartsWith("mailto:", StringComparison.Ordinal))
            .Where(target => !Exists(page, target));
        Assert.Empty(broken);
    }

    /// <summary>Rows of tables cannot be wrapped, nor can pictures or commands.</summary>
    [Theory]
    [MemberData(nameof(Pages))]
    public void Prose_fits_a_screen(string page)
    {
        var text = CodeBlock().Replace(File.ReadAllText(Path.Combine(Repository.Root, page)), "");
        string[] tooLong = [.. text.Split('\n').Where(line => line.Length > LongestLine && !line.StartsWith('|') && !line.StartsWith("![", StringComparison.Ordinal))];
        Assert.Empty(tooLong);
    }

    [Theory]
    [InlineData("Failover")]
    [InlineData("etcd, election")]
    public void The_headline_figures_are_the_medians_of_the_comparison(string contender)
    {
        var medians = FiguresOf(contender, "docs/internals/compared.md");

        Assert.Equal(medians, FiguresOf(contender, "README.md"));
    }

    /// <summary>The first word of the cells for a kill, a stop and a hang, in the row with that name.</summary>
    private static string[] FiguresOf(string contender, string page) =>
    [
        .. File.ReadLines(Path.Combine(Repository.Root, page))
            .Single(line => line.StartsWith($"| {contender} |", StringComparison.Ordinal))
            .Split('|', StringSplitOptions.TrimEntries)[2..5]
            .Select(cell => cell.Split(' ')[0]),
    ];

    private static bool Exists(string page, string target)
    {
        var (file, heading) = target.Split('#', 2) is [var path, var anchor] ? (path, anchor) : (target, null);
        var full = Path.GetFullPath(Path.Combine(Repository.Root, Path.GetDirectoryName(page)!, Uri.UnescapeDataString(file)));
        if (file.Length == 0)
        {
            full = Path.Combine(Repository.Root, page);
        }

        return heading is null
            ? File.Exists(full) || Directory.Exists(full)
            : File.Exists(full) && Heading().Matches(File.ReadAllText(full)).Any(match => Anchor(match.Groups[1].Value) == heading);
    }

    /// <summary>As the usual renderers make it of a heading.</summary>
    private static string Anchor(string heading) =>
        string.Concat(heading.Trim().ToLowerInvariant().Where(letter => char.IsLetterOrDigit(letter) || letter is ' ' or '-' or '_')).Replace(' ', '-');

    [GeneratedRegex(@"\]\(([^)\s]+)\)")]
    private static partial Regex Link();

    [GeneratedRegex(@"^```.*?^```", RegexOptions.Singleline | RegexOptions.Multiline)]
    private static partial Regex CodeBlock();

    [GeneratedRegex(@"^#+ (.+)$", RegexOptions.Multiline)]
    private static partial Regex Heading();
}
