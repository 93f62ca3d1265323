using System.Text.RegularExpressions;

namespace Samples.Tests.Deployment;

/// <summary>The command blocks of the production checklist's numbered steps, which can be taken only in the order of the page.</summary>
internal sealed partial class Checklist
{
    private readonly Queue<string> _blocks;

    public Checklist()
    {
        _blocks = new(NumberedStep().Matches(Read("deploy", "production.md"))
            .SelectMany(step => ShellBlock().Matches(step.Value))
            .Select(block => block.Groups[1].Value));
    }

    /// <summary>The Prometheus configuration that the monitoring page gives for the checklist's members.</summary>
    public static string ScrapeConfig => ScrapeBlock().Matches(Read("operations", "monitoring.md")).Single().Value;

    public IReadOnlyCollection<string> Remaining => _blocks;

    /// <summary>Returns the next block, which must name the machine in its first line and contain the command.</summary>
    public string Take(string machine, string command)
    {
        Assert.True(_blocks.TryDequeue(out var block), $"The checklist ends before '{command}'.");
        Assert.StartsWith($"# On {machine}\n", block, StringComparison.Ordinal);
        Assert.Contains(command, block, StringComparison.Ordinal);
        return block;
    }

    private static string Read(string folder, string page) =>
        File.ReadAllText(Path.Combine(Repository.Root, "docs", folder, page)).ReplaceLineEndings("\n");

    [GeneratedRegex(@"^## \d+\. .*?(?=^## |\z)", RegexOptions.Singleline | RegexOptions.Multiline)]
    private static partial Regex NumberedStep();

    [GeneratedRegex(@"^ *```sh\n(.*?)^ *```", RegexOptions.Singleline | RegexOptions.Multiline)]
    private static partial Regex ShellBlock();

    [GeneratedRegex("^scrape_configs:[^`]*", RegexOptions.Multiline)]
    private static partial Regex ScrapeBlock();
}
