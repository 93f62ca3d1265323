using System.Globalization;
using System.Reflection;
using System.Text.RegularExpressions;

namespace Failover.Core.Tests;

/// <summary>The page on the safety rules (docs/design/leases.md), and the code that refers to it, fit each other.</summary>
public sealed partial class SafetyRulesTests
{
    private static readonly string Repository = typeof(SafetyRulesTests).Assembly
        .GetCustomAttributes<AssemblyMetadataAttribute>()
        .Single(attribute => attribute.Key == "Repository").Value!;

    private static readonly string[] Folders = ["src", "tests"];

    private static readonly string Page = File.ReadAllText(Path.Combine(Repository, "docs", "design", "leases.md"));

    [Fact]
    public void Every_rule_that_the_code_mentions_stands_on_the_page()
    {
        var rules = Heading().Matches(Page).Select(match => Number(match.Groups[1])).ToHashSet();
        Assert.Equal(10, rules.Count);

        var unknown = Sources()
            .SelectMany(file => Mention().Matches(File.ReadAllText(file)).Select(match => (File: Path.GetFileName(file), Rule: Number(match.Groups[1]))))
            .Where(mention => !rules.Contains(mention.Rule));
        Assert.Empty(unknown);
    }

    [Fact]
    public void The_page_names_classes_and_tests_that_exist()
    {
        var rows = Row().Matches(Page);
        Assert.Equal(10, rows.Count);

        var types = Sources().Select(file => Path.GetFileNameWithoutExtension(file)).ToHashSet(StringComparer.Ordinal);
        Assert.Subset(types, rows.SelectMany(row => TypeName().Matches(row.Value)).Select(match => match.Groups[1].Value).ToHashSet(StringComparer.Ordinal));
    }

    private static IEnumerable<string> Sources() => Folders
        .SelectMany(folder => Directory.EnumerateFiles(Path.Combine(Repository, folder), "*.cs", SearchOption.AllDirectories));

    private static int Number(Group digits) => int.Parse(digits.ValueSpan, CultureInfo.InvariantCulture);

    [GeneratedRegex(@"^### (\d+)\. ", RegexOptions.Multiline)]
    private static partial Regex Heading();

    [GeneratedRegex(@"^\| \d+ \|.*$", RegexOptions.Multiline)]
    private static partial Regex Row();

    [GeneratedRegex(@"`(\w+)`")]
    private static partial Regex TypeName();

    [GeneratedRegex(@"(?:\b[Rr]ule |\bRule)(\d+)")]
    private static partial Regex Mention();
}
