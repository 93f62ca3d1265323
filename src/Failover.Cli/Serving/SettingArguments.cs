using System.Text.RegularExpressions;

namespace Failover.Cli.Serving;

/// <summary>Reads configuration settings from the arguments that are not options of the command.</summary>
internal static partial class SettingArguments
{
    /// <summary>Accepts <c>--Section:Key=value</c> and <c>--Section:Key value</c>, and returns both in the first form.</summary>
    /// <param name="parse">The command line.</param>
    /// <param name="words">The arguments that are not options.</param>
    /// <param name="onOther">Receives the arguments that do not start with a dash. If it is null, they are errors.</param>
    /// <exception cref="CliException">An argument is not a setting, or has no value.</exception>
    public static IReadOnlyList<string> Read(ParseResult parse, IEnumerable<string> words, Action<string>? onOther = null)
    {
        var help = $"See failover {parse.CommandResult.Command.Name} --help";
        var settings = new List<string>();
        var arguments = new Queue<string>(words);
        while (arguments.TryDequeue(out var argument))
        {
            if (onOther is not null && !argument.StartsWith('-'))
            {
                onOther(argument);
            }
            else if (!Setting().IsMatch(argument))
            {
                throw CliException.Usage(Slips.Explain(parse, argument), help);
            }
            else if (argument.Contains('=', StringComparison.Ordinal))
            {
                settings.Add(argument);
            }
            else if (arguments.TryDequeue(out var value) && !value.StartsWith("--", StringComparison.Ordinal))
            {
                settings.Add($"{argument}={value}");
            }
            else
            {
                throw CliException.Usage($"{argument} needs a value: {argument}=VALUE", help);
            }
        }

        return settings;
    }

    [GeneratedRegex("^--[^:=]+:[^=]")]
    private static partial Regex Setting();
}
