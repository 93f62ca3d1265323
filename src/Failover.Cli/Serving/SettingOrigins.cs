using System.Text.RegularExpressions;
using Microsoft.Extensions.Configuration;

namespace Failover.Cli.Serving;

/// <summary>
/// Traces an error to the settings file that caused it. The file may be unexpected, because <c>failover run</c> shares its working
/// directory with the program.
/// </summary>
internal sealed partial class SettingOrigins
{
    private readonly List<(string Key, string Value, string File)> _settings = [];

    public static string PathOf(FileConfigurationProvider file) =>
        file.Source.FileProvider?.GetFileInfo(file.Source.Path!).PhysicalPath ?? file.Source.Path!;

    /// <summary>Records the settings whose effective values come from files.</summary>
    public void Record(IConfigurationRoot configuration)
    {
        foreach (var (key, value) in configuration.AsEnumerable())
        {
            if (value is not null
                && configuration.Providers.LastOrDefault(provider => provider.TryGet(key, out _)) is FileConfigurationProvider file)
            {
                _settings.Add((key, value, PathOf(file)));
            }
        }
    }

    /// <summary>Adds the files that contain a setting, a section or a value that the error mentions.</summary>
    public CliException Explain(CliException error)
    {
        var text = string.Join('\n', error.Next.Prepend(error.Message));
        var keys = Keys().Matches(text).Select(match => $"{match.Value}:").Distinct().ToArray();
        string[] origins =
        [
            .. _settings
                .Where(setting => keys.Any(key => $"{setting.Key}:".StartsWith(key, StringComparison.OrdinalIgnoreCase))
                    || (setting.Value != "" && text.Contains(Mention(setting.Value), StringComparison.Ordinal)))
                .GroupBy(setting => setting.File, setting => setting.Key)
                .Select(file => $"{file.Min()}{(file.Count() > 1 ? $" and {file.Count() - 1} more are" : " is")} set in {file.Key}"),
        ];
        return origins is [] ? error : error.WithNext([.. error.Next, .. origins, "To read another file instead, use --settings."]);
    }

    /// <summary>Messages quote values, except for paths and URLs.</summary>
    private static string Mention(string value) => value.Length > 1 && value.AsSpan().ContainsAny('/', '\\') ? value : $"'{value}'";

    /// <summary>A key with a section, or a section of the CLI that is the subject of the message.</summary>
    [GeneratedRegex(@"\w+(:[\w.-]*\w)+|^(Operators|Viewers)\b")]
    private static partial Regex Keys();
}
