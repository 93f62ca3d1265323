using System.CommandLine.Parsing;

namespace Failover.Cli.CommandLine;

/// <summary>Builds error messages, with suggestions, for unknown commands and options.</summary>
internal static class UsageErrors
{
    /// <summary>Returns the message for the first unrecognized argument, or null if there is none.</summary>
    public static string? Explain(ParseResult parse) => parse.UnmatchedTokens is [var typed, ..] ? Explain(parse, typed) : null;

    /// <summary>Returns the error message for one unrecognized argument.</summary>
    public static string Explain(ParseResult parse, string typed)
    {
        var command = parse.CommandResult.Command;
        if (typed.StartsWith('-'))
        {
            var options = OptionsOf(parse.CommandResult).Where(option => !option.Hidden).Select(option => option.Name);
            return $"Unknown option {typed}.{Suggest(Spelling.FindClosest(typed, options))}";
        }

        if (command is CliCommand { Subcommands.Count: 0 })
        {
            return $"Unexpected argument: {typed}. Quote values that contain spaces: --reason 'new kernel'.";
        }

        var words = command.Subcommands.Where(child => !child.Hidden).Select(child => child.Name).ToArray();
        var match = typed is "version" or "help" && command is RootCommand ? $"--{typed}" : Spelling.FindClosest(typed, words);
        return $"Unknown command '{typed}'.{Suggest(match) ?? $" Available commands: {string.Join(", ", words)}."}";
    }

    private static string? Suggest(string? match) => match is null ? null : $" Did you mean {match}?";

    private static IEnumerable<Option> OptionsOf(CommandResult command) =>
        [.. command.Command.Options, .. command.Parent is CommandResult parent ? OptionsOf(parent).Where(option => option.Recursive) : []];
}
