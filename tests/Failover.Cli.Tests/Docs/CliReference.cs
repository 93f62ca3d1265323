using System.Text.RegularExpressions;

namespace Failover.Cli.Tests.Docs;

/// <summary>Fills the parts of docs/reference/cli.md between <c>begin generated</c> and <c>end generated</c> comments.</summary>
internal static partial class CliReference
{
    private const string End = "<!-- end generated -->";

    /// <summary>Returns the page with its generated parts replaced. A new command is appended, for its author to move.</summary>
    public static string Update(string page)
    {
        var present = Part().Matches(page).Select(match => match.Groups[1].Value);
        var missing = CommandReference.Paths.Except(present).Select(path => $"\n{Begin(path)}\n{End}\n");
        return Part().Replace(page + string.Concat(missing), match => Generate(match.Groups[1].Value));
    }

    private static string Begin(string name) => $"<!-- begin generated: {name} -->";

    private static string Generate(string name)
    {
        var text = name switch
        {
            "list of commands" => ListCommands(),
            "global options" => CommandReference.DescribeGlobalOptions(),
            "selector" => CommandReference.DescribeSelector(),
            "change options" => CommandReference.DescribeChangeOptions(),
            "reasons" => ListReasons(),
            _ => new CommandReference(name).Describe(),
        };
        return $"{Begin(name)}\n\n{text}\n{End}";
    }

    private static string ListCommands() => Markdown.Table(
        ["Task", "Commands"],
        CommandReference.Sections.Select(section => new[] { section.Heading, LinksTo(CommandReference.PathsOf(section)) }));

    private static string ListReasons()
    {
        var rules = CommandReference.Paths.GroupBy(path => new CommandReference(path).ReasonRule).Where(rule => rule.Key is not null);
        return Markdown.Table(
            ["`--reason`", "Commands"],
            rules.OrderBy(rule => rule.Key, StringComparer.Ordinal).Select(rule => new[] { Markdown.Of(rule.Key!), LinksTo(rule) }));
    }

    private static string LinksTo(IEnumerable<string> paths) =>
        string.Join(", ", paths.Select(path => $"[`{path}`](#{path.Replace(' ', '-')})"));

    [GeneratedRegex($"<!-- begin generated: ([a-z -]+) -->.*?{End}", RegexOptions.Singleline)]
    private static partial Regex Part();
}
