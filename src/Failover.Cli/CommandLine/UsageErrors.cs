using System.CommandLine.Parsing;

namespace Failover.Cli.CommandLine;

/// <summary>Builds error messages, with suggestions, for unknown commands and options.</summary>
internal static class UsageErrors
{
    /// <summary>Names that users try for an option, which are too different for a spelling suggestion.</summary>
    private static readonly Dictionary<string, string[]> Synonyms = new(StringComparer.Ordinal)
    {
        ["--to"] = ["--target", "--candidate"],
        ["--target"] = ["--candidate"],
        ["--candidate"] = ["--target"],
        ["--policy"] = ["--name"],
        ["--election"] = ["--name"],
        ["--group"] = ["--name"],
        ["--duration"] = ["--for"],
    };

    /// <summary>Returns the message for the first unrecognized argument, or null if there is none.</summary>
    public static string? Explain(ParseResult parse)
    {
        // The unmatched words of serve and run are settings, which would hide the actual error.
        if (!parse.CommandResult.Command.TreatUnmatchedTokensAsErrors)
        {
            return null;
        }

        // The parser takes an unknown option for an omitted argument, and leaves a separate value of that option unmatched.
        var values = parse.CommandResult.Children.OfType<ArgumentResult>().SelectMany(argument => argument.Tokens);
        var literals = parse.Tokens.SkipWhile(token => token.Type != TokenType.DoubleDash);
        var option = values.Except(literals).FirstOrDefault(token => IsOption(token.Value));
        var typed = option?.Value ?? parse.UnmatchedTokens.ElementAtOrDefault(0);
        return typed is null ? null : Explain(parse, typed);
    }

    /// <summary>Returns the error message for one unrecognized argument. It omits an option's value, which may be a secret.</summary>
    public static string Explain(ParseResult parse, string typed)
    {
        var command = parse.CommandResult.Command;
        if (typed.StartsWith('-'))
        {
            var name = typed.Split(['=', ':', ' '])[0];
            return $"Unknown option {KeyText.Hide(name)}.{AdviseOnOption(parse.CommandResult, name)}";
        }

        var shown = HideValue(typed);
        if (command is CliCommand { Subcommands.Count: 0 })
        {
            return $"Unexpected argument: {shown}.{(shown == typed ? AdviseOnArgument(parse, typed) : "")}";
        }

        var words = command.Subcommands.Where(child => !child.Hidden).Select(child => child.Name).ToArray();
        var match = typed is "version" or "help" && command is RootCommand ? $"--{typed}" : Spelling.FindClosest(typed, words);
        return $"Unknown command '{shown}'.{Suggest(match) ?? $" Available commands: {string.Join(", ", words)}."}";
    }

    /// <summary>Returns an unexpected word for a message, without the value of a setting such as <c>Operators:anna=TOKEN</c>.</summary>
    public static string HideValue(string word)
    {
        var shown = KeyText.Hide(word);
        return shown.Split('=') is [var name, _, ..] ? $"{name}=…" : shown;
    }

    /// <summary>A name can begin with one dash, but cannot contain an equals sign.</summary>
    private static bool IsOption(string word) => word.StartsWith(word.Contains('=') ? "-" : "--", StringComparison.Ordinal);

    private static string? AdviseOnOption(CommandResult result, string typed)
    {
        if (result.Command.Arguments.FirstOrDefault(argument => $"--{argument.Name}" == typed) is { } meant)
        {
            return $" The {meant.Name} is an argument of {result.Command.Name}, so omit {typed}.";
        }

        string[] options = [.. OptionsOf(result).Where(option => !option.Hidden).Select(option => option.Name)];
        if (options.Contains(typed))
        {
            return $" Pass {typed} and its value as two arguments, or as {typed}=VALUE.";
        }

        return Suggest(Synonyms.GetValueOrDefault(typed, []).Intersect(options).FirstOrDefault() ?? Spelling.FindClosest(typed, options));
    }

    private static string AdviseOnArgument(ParseResult parse, string typed)
    {
        var command = parse.CommandResult.Command;
        var previous = parse.Tokens.TakeWhile(token => token.Value != typed).LastOrDefault(token => token.Type == TokenType.Option);
        if (previous?.Value is "--reason" or GroupKeyOption.ShortName or GroupKeyOption.Name)
        {
            return $" Quote values that contain spaces: {previous.Value} 'two words'.";
        }

        if (command.Options.Any(option => option.Name == "--election"))
        {
            return $" To select an election, use --election {ShellWords.Quote(typed)}.";
        }

        if (!command.Options.Any(option => option.Name == GroupKeyOption.Name))
        {
            return "";
        }

        return command.Arguments.Count == 0
            ? $" To select elections, use --name {ShellWords.Quote(typed)}."
            : $" Separate several elections with commas, or pass a group's key with {GroupKeyOption.EitherName}.";
    }

    private static string? Suggest(string? match) => match is null ? null : $" Did you mean {match}?";

    private static IEnumerable<Option> OptionsOf(CommandResult command) =>
        [.. command.Command.Options, .. command.Parent is CommandResult parent ? OptionsOf(parent).Where(option => option.Recursive) : []];
}
