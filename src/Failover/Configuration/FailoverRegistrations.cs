using Failover.Operations;
using Microsoft.Extensions.Configuration;

namespace Failover.Configuration;

/// <summary>Stores the calls of <c>AddFailover</c> and its builder until the host starts, so that their order does not matter.</summary>
internal sealed class FailoverRegistrations
{
    public const string DefaultSection = "Failover";

    private readonly List<Action<FailoverOptions>> _elections = [];
    private readonly List<Action<FailoverOptions, IConfigurationRoot?>> _configurations = [];
    private readonly List<string> _configurationMessages = [];
    private readonly HashSet<string> _rejectedKeys = new(StringComparer.OrdinalIgnoreCase);
    private readonly List<string> _warnings = [];

    /// <summary>The path of the last configuration section, for messages.</summary>
    public string SectionPath { get; private set; } = DefaultSection;

    /// <summary>Whether one of the configuration sections is <see cref="DefaultSection"/>.</summary>
    public bool ReadsDefaultSection { get; private set; }

    /// <summary>The errors in the keys and values of the configuration.</summary>
    public IReadOnlyList<string> ConfigurationMessages => _configurationMessages;

    /// <summary>The full keys of those errors.</summary>
    public IReadOnlySet<string> RejectedKeys => _rejectedKeys;

    /// <summary>Warnings about configuration values that are accepted but may be mistakes.</summary>
    public IReadOnlyList<string> Warnings => _warnings;

    /// <summary>The leader services, in the order of registration.</summary>
    public ElectionUses LeaderServices { get; } = [];

    /// <summary>The leadership handlers, in the order of registration.</summary>
    public ElectionUses Handlers { get; } = [];

    /// <summary>The partition sets, by name. Each is configured like the election of that name.</summary>
    public Dictionary<string, PartitionSet> PartitionSets { get; } = new(StringComparer.OrdinalIgnoreCase);

    /// <summary>The names of the election groups, in lower case. Each is configured like the election of that name.</summary>
    public HashSet<string> Groups { get; } = new(StringComparer.OrdinalIgnoreCase);

    /// <summary>The key sources, by group.</summary>
    public Dictionary<string, KeySourceUse> KeySources { get; } = new(StringComparer.OrdinalIgnoreCase);

    /// <summary>The names of the built-in policies, followed by the custom ones.</summary>
    public List<string> PolicyNames { get; } =
        [PromotionPolicy.AutomaticName, PromotionPolicy.OperatorApprovedName, PromotionPolicy.WithinLimitsName];

    /// <summary>All registrations that refer to an election.</summary>
    public IEnumerable<ElectionUse> Uses => LeaderServices.Concat(Handlers);

    /// <summary>The tags of the health checks that apply, or null if all apply.</summary>
    public IReadOnlySet<string>? HealthCheckTags { get; private set; } = new HashSet<string>();

    /// <summary>Adds the health checks with these tags, or all checks if there are no tags.</summary>
    public void AddHealthCheckTags(IReadOnlyCollection<string> tags) =>
        HealthCheckTags = tags.Count == 0 || HealthCheckTags is null ? null : HealthCheckTags.Union(tags).ToHashSet();

    /// <summary>The names of the elections that the application added.</summary>
    public List<string> ElectionNames { get; } = [];

    /// <summary>Those of the <see cref="ElectionNames"/> that were added as an ordinary election.</summary>
    public HashSet<string> OrdinaryNames { get; } = new(StringComparer.OrdinalIgnoreCase);

    /// <summary>
    /// Returns the names of the elections that the options define, and that the code neither declares nor has a leader service for. A
    /// handler does not count, because an observer has one as well.
    /// </summary>
    public IEnumerable<string> FindUnmentioned(FailoverOptions options) =>
        options.Elections.Keys.Except(ElectionNames.Concat(LeaderServices.Select(use => use.Election)), StringComparer.OrdinalIgnoreCase);

    /// <summary>Registers the defaults of an election, a set or a group, which the configuration overrides.</summary>
    public void AddElection(string name, Action<ElectionOptions>? configure)
    {
        ElectionNames.Add(name);
        _elections.Add(options =>
        {
            if (!options.Elections.TryGetValue(name, out var election))
            {
                options.Elections.Add(name, election = new ElectionOptions());
            }

            configure?.Invoke(election);
        });
    }

    /// <summary>Registers settings in code.</summary>
    public void AddConfiguration(Action<FailoverOptions> configure) => _configurations.Add((options, _) => configure(options));

    /// <summary>Registers a configuration section. For a root configuration, the section <c>Failover</c> is used.</summary>
    public void AddConfiguration(IConfiguration configuration)
    {
        var section = configuration as IConfigurationSection ?? configuration.GetSection(DefaultSection);
        SectionPath = section.Path;
        ReadsDefaultSection |= section.Path.Equals(DefaultSection, StringComparison.OrdinalIgnoreCase);
        _configurations.Add((options, root) =>
        {
            var problems = new ConfigurationProblems(section.Path);
            root = configuration as IConfigurationRoot ?? root;
            new ConfigurationReader(problems, new KeySpelling(root, section.Path), root).Bind(section, options);
            _configurationMessages.AddRange(problems.Messages);
            _rejectedKeys.UnionWith(problems.Keys);
            _warnings.AddRange(problems.Warnings);
        });
    }

    /// <summary>Applies the elections' defaults, and then the configurations in registration order.</summary>
    public void Configure(FailoverOptions options, IConfigurationRoot? root)
    {
        _configurationMessages.Clear();
        _rejectedKeys.Clear();
        _warnings.Clear();
        foreach (var election in _elections)
        {
            election(options);
        }

        foreach (var configuration in _configurations)
        {
            configuration(options, root);
            options.NoteVoters();
        }

        // An environment variable cannot be removed from a container image, only overridden.
        if (options is { Join.Count: > 0, DataDirectory: "" })
        {
            options.DataDirectory = null;
        }

        SameNames.Settle(options, PolicyNames);
    }
}
