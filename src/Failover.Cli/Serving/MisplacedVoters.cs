using System.Text.RegularExpressions;
using Failover.Configuration;
using Microsoft.Extensions.Configuration;

namespace Failover.Cli.Serving;

/// <summary>
/// Rejects a settings file that lists the voters outside the <c>Failover</c> section. Nothing reads them there, so every member would
/// form a separate cluster and lead it.
/// </summary>
internal static partial class MisplacedVoters
{
    private const string Section = "Failover";

    private static readonly string[] Settings = [nameof(FailoverOptions.Join), nameof(FailoverOptions.Members)];

    /// <exception cref="CliException">A file has such a setting, and the voters are not configured anywhere else.</exception>
    public static void Check(IConfigurationRoot configuration, ServeOptions options)
    {
        // The program of 'failover run' may share the file, and have its own settings with these names.
        var isConfigured = Settings.Any(name => ConfigurationReader.HasValue(configuration.GetSection($"{Section}:{name}")));
        if (options.IsJoinPresent || options.Members.Count > 0 || isConfigured)
        {
            return;
        }

        foreach (var file in configuration.Providers.OfType<FileConfigurationProvider>())
        {
            foreach (var (key, _) in configuration.AsEnumerable())
            {
                if (file.TryGet(key, out var value) && FindSetting(key, value, options.SettingsFile is not null) is { } name)
                {
                    throw CliException.Usage(
                        $"{SettingOrigins.PathOf(file)} sets '{SafeText.Of(key)}' outside the \"{Section}\" section, " +
                        "so this member would form a separate cluster.",
                        $$"""Move the member's settings into that section: { "{{Section}}": { "{{name}}": ... } }""");
                }
            }
        }
    }

    /// <summary>Returns the setting that a key was probably meant to be, or null.</summary>
    private static string? FindSetting(string key, string? value, bool isFileSpecified)
    {
        var path = key.Replace("__", ":", StringComparison.Ordinal).Split(':');
        var name = Array.Find(Settings, setting => path.Contains(setting, StringComparer.OrdinalIgnoreCase));
        if (name is null || key.StartsWith($"{Section}:", StringComparison.OrdinalIgnoreCase))
        {
            return null;
        }

        // A file that was only found in the working directory is more likely to be the program's.
        var isTopLevel = path[0].Equals(name, StringComparison.OrdinalIgnoreCase);
        var isAddress = EndsWithPort().IsMatch(value ?? "");
        var isMisplaced = isFileSpecified ? isTopLevel || isAddress : isTopLevel && isAddress;
        return isMisplaced ? name : null;
    }

    [GeneratedRegex(":[0-9]{1,5}$")]
    private static partial Regex EndsWithPort();
}
