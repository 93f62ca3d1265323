using Microsoft.Extensions.Configuration;

namespace Failover.Configuration;

/// <summary>
/// Reads the sections of many elections in linear time. Listing a section's children scans every key of every provider, so this class looks
/// up the known settings instead. A provider lists a child once for each key below it, which shows whether other keys exist.
/// </summary>
internal sealed class ElectionSections(IConfigurationRoot root, string path)
{
    /// <summary>The keys of an election, relative to its section. The first is the section itself.</summary>
    private static readonly string[] Suffixes =
    [
        "",
        .. typeof(ElectionOptions).GetProperties().Select(property => $":{property.Name}"),
        .. typeof(PromotionOptions).GetProperties().Select(property => $":{nameof(ElectionOptions.Promotion)}:{property.Name}"),
    ];

    private readonly ILookup<string, (IConfigurationProvider Provider, int Keys)> _counts = ProvidersOf(root)
        .SelectMany(provider => provider.GetChildKeys([], path).CountBy(name => name, StringComparer.OrdinalIgnoreCase)
            .Select(count => (Name: count.Key, Count: (provider, count.Value))))
        .ToLookup(found => found.Name, found => found.Count, StringComparer.OrdinalIgnoreCase);

    /// <summary>Whether an election's section is certain to contain only known settings.</summary>
    public bool HasOnlyKnownKeys(IConfigurationSection election) => _counts.Contains(election.Key)
        && _counts[election.Key].All(found => found.Keys == Suffixes.Count(key => found.Provider.TryGet(election.Path + key, out _)));

    /// <summary>Copies the known settings of an election to a configuration that contains nothing else.</summary>
    public static IConfigurationSection CopyKnownKeys(IConfigurationSection election)
    {
        var values =
            from key in Suffixes
            let value = key.Length == 0 ? election.Value : election[key[1..]]
            where value is not null
            select KeyValuePair.Create<string, string?>(election.Path + key, value);
        return new ConfigurationBuilder().AddInMemoryCollection(values).Build().GetSection(election.Path);
    }

    /// <summary>A chained provider lists each child only once, so its own providers are used.</summary>
    private static IEnumerable<IConfigurationProvider> ProvidersOf(IConfigurationRoot root) => root.Providers.SelectMany(provider =>
        provider is ChainedConfigurationProvider { Configuration: IConfigurationRoot inner } ? ProvidersOf(inner) : [provider]);
}
