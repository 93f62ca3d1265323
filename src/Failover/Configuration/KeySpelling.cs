using Microsoft.Extensions.Configuration;

namespace Failover.Configuration;

/// <summary>
/// Chooses the letter case of a name that appears in several configuration sources. The first source wins, because environment variables
/// come after files and are often in upper case.
/// </summary>
internal sealed class KeySpelling(IConfigurationRoot? root, string section)
{
    private static readonly string[] Named =
        [nameof(FailoverOptions.Members), nameof(FailoverOptions.Elections), nameof(FailoverOptions.Labels)];

    private readonly Dictionary<string, HashSet<string>> _names = new(StringComparer.OrdinalIgnoreCase);

    /// <summary>Returns a key below the section, with the name in it spelled as in the first source.</summary>
    public string Of(string key)
    {
        var parts = key.Split(':', 3);
        return parts.Length > 1 && Named.Contains(parts[0], StringComparer.OrdinalIgnoreCase)
            ? string.Join(':', [parts[0], First(parts[0], parts[1]), .. parts[2..]])
            : key;
    }

    private string First(string parent, string name)
    {
        if (!_names.TryGetValue(parent, out var names))
        {
            var path = ConfigurationPath.Combine(section, parent);
            var keys = root?.Providers.SelectMany(provider => provider.GetChildKeys([], path)) ?? [];
            _names[parent] = names = keys.ToHashSet(StringComparer.OrdinalIgnoreCase);
        }

        return names.TryGetValue(name, out var first) ? first : name;
    }
}
