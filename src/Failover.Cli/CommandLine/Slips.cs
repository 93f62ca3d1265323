using System.CommandLine.Parsing;

namespace Failover.Cli.CommandLine;

/// <summary>Says what was probably meant by a line that names a command or an option that there is not.</summary>
internal static class Slips
{
    /// <summary>The complaint, with a suggestion where there is one; null where the line has another fault.</summary>
    public static string? Explain(ParseResult parse) => parse.UnmatchedTokens is [var typed, ..] ? Explain(parse, typed) : null;

    /// <summary>Returns the error message for one unrecognized argument.</summary>
    public static string Explain(ParseResult parse, string typed)
    {
        var command = parse.CommandResult.Command;
        if (typed.StartsWith('-'))
        {
            var options = OptionsOf(parse.CommandResult).Where(option => !option.Hidden).Select(option => option.Name);
            return $"There is no option {typed}.{Suggest(Closest.To(typed, options))}";
        }

        if (command is Verb { Subcommands.Count: 0 })
        {
            return $"There is a word too many: {typed}. A text of several words needs quotes: --reason 'new kernel'.";
        }

        var words = command.Subcommands.Where(child => !child.Hidden).Select(child => child.Name).ToArray();
        var meant = typed is "version" or "help" && command is RootCommand ? $"--{typed}" : Closest.To(typed, words);
        return $"There is no command '{typed}'.{Suggest(meant) ?? $" There are {string.Join(", ", words)}."}";
    }

    private static string? Suggest(string? meant) => meant is null ? null : $" Did you mean {meant}?";

    private static IEnumerable<Option> OptionsOf(CommandResult command) =>
        [.. command.Command.Options, .. command.Parent is CommandResult parent ? OptionsOf(parent).Where(option => option.Recursive) : []];
}
