using System.Text.RegularExpressions;

namespace Failover.Cli.Serving;

/// <summary>Reads configuration settings from the arguments that are not options of the command.</summary>
internal static partial class SettingArguments
{
    /// <summary>Accepts <c>--Section:Key=value</c> and <c>--Section:Key value</c>, and returns both in the first form.</summary>
    /// <exception cref="CliException">An argument is not a setting, or has no value.</exception>
    public static IReadOnlyList<string> Read(ParseResult parse)
    {
        const string Help = "See failover serve --help";
        var settings = new List<string>();
        var arguments = new Queue<string>(parse.UnmatchedTokens);
        while (arguments.TryDequeue(out var argument))
        {
            if (!Setting().IsMatch(argument))
            {
                throw CliException.Usage(Slips.Explain(parse, argument), Help);
            }

            if (argument.Contains('=', StringComparison.Ordinal))
            {
                settings.Add(argument);
            }
            else if (arguments.TryDequeue(out var value) && !value.StartsWith("--", StringComparison.Ordinal))
            {
                settings.Add($"{argument}={value}");
            }
            else
            {
                throw CliException.Usage($"{argument} needs a value: {argument}=VALUE", Help);
            }
        }

        return settings;
    }

    [GeneratedRegex("^--[^:=]+:[^=]")]
    private static partial Regex Setting();
}
