using Microsoft.Extensions.Configuration;

namespace Failover.Cli.Serving;

/// <summary>Reads a switch that belongs to the CLI, and is therefore outside the <c>Failover</c> section.</summary>
internal static class BooleanSetting
{
    /// <summary>Returns false if the setting is missing or empty.</summary>
    /// <exception cref="CliException">The value is neither true nor false.</exception>
    public static bool Read(IConfiguration configuration, string key)
    {
        var value = configuration[key];
        if (string.IsNullOrEmpty(value))
        {
            return false;
        }

        return bool.TryParse(value, out var isOn) ? isOn : throw CliException.Usage($"{key} = '{value}': must be true or false.");
    }
}
