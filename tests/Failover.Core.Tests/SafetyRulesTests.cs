using System.Reflection;
using System.Text.RegularExpressions;

namespace Failover.Core.Tests;

/// <summary>The types and tests that docs/design/leases.md lists for each safety rule exist.</summary>
public sealed partial class SafetyRulesTests
{
    private static readonly string Repository = typeof(SafetyRulesTests).Assembly
        .GetCustomAttributes<AssemblyMetadataAttribute>()
        .Single(attribute => attribute.Key == "Repository").Value!;

    private static readonly string[] Folders = ["src", "tests"];

    private static readonly string Page = File.ReadAllText(Path.Combine(Repository, "docs", "design", "leases.md"));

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

    [GeneratedRegex(@"^\| \d+ \|.*$", RegexOptions.Multiline)]
    private static partial Regex Row();

    [GeneratedRegex(@"`(\w+)`")]
    private static partial Regex TypeName();
}
