using System.Text.RegularExpressions;

namespace Failover.Cli.Serving;

/// <summary>Reads configuration settings from the arguments that are not options of the command.</summary>
internal static partial class SettingArguments
{
    /// <summary>Accepts <c>--Section:Key=value</c> and <c>--Section:Key value</c>, and returns both in the first form.</summary>
    /// <remarks>Arguments without a leading dash are passed to <paramref name="onOther"/>, or are errors if it is null.</remarks>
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
                throw CliException.Usage(UsageErrors.Explain(parse, argument), help);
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
