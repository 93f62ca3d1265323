using System.Diagnostics.CodeAnalysis;
using System.Reflection;
using Microsoft.Extensions.Configuration;

namespace Failover.Configuration;

/// <summary>
/// Reports unknown keys and invalid values before binding. The configuration binder ignores unknown keys and stops at the first invalid
/// value.
/// </summary>
internal sealed class ConfigurationReader(ConfigurationProblems problems, KeySpelling spelling, IConfigurationRoot? root)
{
    private const int MaxTypoDistance = 3;

    /// <summary>From this many elections on, <see cref="ElectionSections"/> reads them.</summary>
    private const int ManyElections = 50;

    /// <summary>After this many errors, no more of many elections are searched for unknown keys, because each search is slow.</summary>
    private const int MaxErrors = 20;

    private const string ApprovalsKey = $"{nameof(ElectionOptions.Promotion)}:{nameof(PromotionOptions.Approvals)}";

    private const string QuotesProblem = "the quotes are part of the value. Remove them: unlike a shell, docker --env-file keeps quotes.";

    /// <summary>The values that the binder can read, by their key below the section.</summary>
    private readonly Dictionary<string, string> _values = new(StringComparer.OrdinalIgnoreCase);

    /// <summary>Binds the valid values of a section to the options, and reports the others.</summary>
    [DynamicDependency(DynamicallyAccessedMemberTypes.PublicProperties, typeof(FailoverOptions))]
    [DynamicDependency(DynamicallyAccessedMemberTypes.PublicProperties, typeof(QuarantineOptions))]
    [DynamicDependency(DynamicallyAccessedMemberTypes.PublicProperties, typeof(TlsOptions))]
    [DynamicDependency(DynamicallyAccessedMemberTypes.PublicProperties, typeof(AlertOptions))]
    [DynamicDependency(DynamicallyAccessedMemberTypes.PublicProperties, typeof(ElectionOptions))]
    [DynamicDependency(DynamicallyAccessedMemberTypes.PublicProperties, typeof(PromotionOptions))]
    public void Bind(IConfiguration section, FailoverOptions options)
    {
        IConfigurationSection[] children = [.. section.GetChildren()];
        foreach (var child in children)
        {
            if (IsKey(child.Key, nameof(options.Elections)) && child.GetChildren().ToArray() is [_, ..] elections)
            {
                WarnIfValueIsIgnored(child.Key, child, elections[0]);
                BindElections(child, elections, options);
            }
            else
            {
                BindSetting(child, options);
            }
        }

        options.IsJoinPresent |= children.Any(child => IsKey(child.Key, nameof(options.Join)));
        options.HasMembersValue |= children.Any(child => IsKey(child.Key, nameof(options.Members)) && HasValue(child));
    }

    /// <summary>Whether a section or any key below it has a value.</summary>
    public static bool HasValue(IConfiguration section) => section.AsEnumerable().Any(pair => !string.IsNullOrWhiteSpace(pair.Value));

    private void BindSetting(IConfigurationSection setting, FailoverOptions options)
    {
        var errors = problems.Messages.Count;
        Inspect([setting], typeof(FailoverOptions), string.Empty);
        Take(spelling.Of).Bind(options);
        if (problems.Messages.Count > errors)
        {
            options.RejectedSettings.Add(setting.Key);
        }
    }

    /// <summary>Binds each election separately, because the binder's time grows with the square of the number of keys.</summary>
    private void BindElections(IConfigurationSection parent, IConfigurationSection[] elections, FailoverOptions options)
    {
        var many = root is not null && elections.Length >= ManyElections ? new ElectionSections(root, parent.Path) : null;
        foreach (var election in elections)
        {
            var key = $"{parent.Key}:{election.Key}";
            var isCopied = many is not null && (problems.Messages.Count >= MaxErrors || many.HasOnlyKnownKeys(election));
            InspectSection(key, isCopied ? ElectionSections.CopyKnownKeys(election) : election, typeof(ElectionOptions));

            // An election with only defaults ("orders": {}) has no value.
            if (_values.Count > 0 || string.IsNullOrEmpty(election.Value))
            {
                var name = spelling.Of(key)[(parent.Key.Length + 1)..];
                options.Elections.TryAdd(name, new ElectionOptions());
                options.Elections[name].Promotion.HasApprovalsKey |= _values.ContainsKey($"{key}:{ApprovalsKey}");
                Take(below => below[(key.Length + 1)..]).Bind(options.Elections[name]);
            }
        }
    }

    /// <summary>Moves the values that were found to a configuration for the binder.</summary>
    private IConfigurationRoot Take(Func<string, string> mapKey)
    {
        var values = _values.ToDictionary(pair => mapKey(pair.Key), string? (pair) => pair.Value, StringComparer.OrdinalIgnoreCase);
        _values.Clear();
        return new ConfigurationBuilder().AddInMemoryCollection(values).Build();
    }

    private void Inspect(IConfigurationSection[] children, Type type, string path)
    {
        foreach (var child in children)
        {
            var key = path.Length == 0 ? child.Key : $"{path}:{child.Key}";
            if (TypeOfChild(type, child.Key) is not { } childType)
            {
                ReportUnknown(key, child, type);
            }
            else if (IsSingleValue(childType))
            {
                InspectValue(key, child, childType);
            }
            else
            {
                InspectSection(key, child, childType);
            }
        }
    }

    private void InspectSection(string key, IConfigurationSection node, Type type)
    {
        var isList = type == typeof(IList<string>) || IsKey(key, nameof(FailoverOptions.Members));
        if (isList && !string.IsNullOrWhiteSpace(node.Value))
        {
            InspectList(key, node, node.Value);
        }
        else if (node.GetChildren().ToArray() is [var first, ..] children)
        {
            WarnIfValueIsIgnored(key, node, first);
            Inspect(children, type, key);
        }
        else if (!isList && !string.IsNullOrEmpty(node.Value))
        {
            var advice = type == typeof(PromotionOptions) ? $"Set {problems.Key(key)}:Policy instead." : "Set the keys below it.";
            problems.AddWithoutValue(key, $"is a section and cannot have a single value. {advice}");
        }
    }

    private void WarnIfValueIsIgnored(string key, IConfigurationSection node, IConfigurationSection child)
    {
        if (!string.IsNullOrWhiteSpace(node.Value))
        {
            problems.Warn(key, "…", $"is ignored, because keys below it are also set, such as {child.Path}. Use only one form.");
        }
    }

    [UnconditionalSuppressMessage("Trimming", "IL2070", Justification = "Bind keeps the properties of all types that are inspected.")]
    private static Type? TypeOfChild(Type type, string key) =>
        ValueOf(type)
        ?? type.GetProperty(key, BindingFlags.Public | BindingFlags.Instance | BindingFlags.IgnoreCase)?.PropertyType;

    /// <summary>Returns the element type of a dictionary or a list, or null for any other type.</summary>
    private static Type? ValueOf(Type type)
    {
        if (type == typeof(IList<string>))
        {
            return typeof(string);
        }

        var isDictionary = type.IsGenericType && type.GetGenericTypeDefinition() == typeof(IDictionary<,>);
        return isDictionary ? type.GenericTypeArguments[1] : null;
    }

    private static bool IsSingleValue(Type type) => type == typeof(string) || type.IsValueType;

    private void InspectValue(string key, IConfigurationSection node, Type type)
    {
        if (node.GetChildren().Any())
        {
            problems.AddWithoutValue(key, "must be a single value, not a section.");
        }
        else if (node.Value is { } value)
        {
            var plainType = Nullable.GetUnderlyingType(type) ?? type;
            var normalized = SettingValues.Normalize(value, plainType);
            var problem = IsQuoted(key, value) ? QuotesProblem : SettingValues.FindProblem(normalized, plainType);
            if (problem is not null)
            {
                problems.Add(key, IsSecret(key) ? "…" : value, problem);
                return;
            }

            _values[key] = normalized;
            if (SettingValues.FindWarning(normalized, plainType) is { } warning)
            {
                problems.Warn(key, value, warning);
            }
        }
    }

    /// <summary>Treats the single value of a list as its only entry, which may hold several items.</summary>
    /// <remarks>
    /// .NET keeps both the value of one source and the keys of another. Preferring either could put the member into the wrong cluster.
    /// </remarks>
    private void InspectList(string key, IConfigurationSection node, string value)
    {
        if (node.GetChildren().FirstOrDefault(HasValue) is { } entry)
        {
            problems.Add(
                key,
                value,
                $"cannot be combined with the keys below it, such as {entry.Path}. In each source that sets this list, replace such " +
                "keys, or a JSON array or object, with the complete list as one value, because the last source replaces the others. " +
                ListAdvice(key));
        }
        else if (MemberEntry.Split(value) is [])
        {
            // Only the commas between unset variables are left. The rules for missing voters report that.
            return;
        }
        else if (IsQuoted(key, value))
        {
            problems.Add(key, value, QuotesProblem);
        }
        else if (value.Trim() is ['[', .., ']'] or ['{', .., '}'])
        {
            problems.Add(key, value, $"a single value cannot contain a JSON or YAML list. {ListAdvice(key)}");
        }
        else if (IsKey(key, nameof(FailoverOptions.Members)) && !MemberEntry.IsListOfNamed(value))
        {
            problems.Add(key, value, $"every voter needs a name. {ListAdvice(key)}");
        }
        else
        {
            _values[$"{key}:0"] = value;
        }
    }

    private static string ListAdvice(string key) => key switch
    {
        _ when IsKey(key, nameof(FailoverOptions.Members)) => "Separate the voters with commas: n1=host1:7101,n2=host2:7101,n3=host3:7101",
        _ when IsKey(key, nameof(FailoverOptions.Join)) => "Separate the addresses with commas: host1:7101,host2:7101,host3:7101",
        _ => "Separate the names with commas: n4,n5",
    };

    private static bool IsKey(string key, string name) => key.Equals(name, StringComparison.OrdinalIgnoreCase);

    /// <summary>A webhook URL is a secret, because anyone who knows it can post to it.</summary>
    private static bool IsSecret(string key) => EndsWith(key, nameof(AlertOptions.Webhook)) || EndsWith(key, nameof(TlsOptions.Password));

    private static bool EndsWith(string key, string name) => key.EndsWith($":{name}", StringComparison.OrdinalIgnoreCase);

    /// <summary>Whether the value is enclosed in quotes by mistake. Labels and passwords may contain quotes.</summary>
    private static bool IsQuoted(string key, string value) =>
        value.Trim() is ['"', .., '"'] or ['\'', .., '\'']
        && !EndsWith(key, nameof(TlsOptions.Password))
        && !key.StartsWith($"{nameof(FailoverOptions.Labels)}:", StringComparison.OrdinalIgnoreCase);

    [UnconditionalSuppressMessage("Trimming", "IL2070", Justification = "Bind keeps the properties of all types that are inspected.")]
    private static PropertyInfo[] SettingsOf(Type type) => type.GetProperties(BindingFlags.Public | BindingFlags.Instance);

    /// <summary>Returns the key below a type's section at which a setting of that name exists, or null.</summary>
    private static string? FindBelow(Type type, string name)
    {
        List<string> keys = [];
        foreach (var setting in SettingsOf(type))
        {
            var element = ValueOf(setting.PropertyType);
            var below = element ?? setting.PropertyType;
            if (IsKey(setting.Name, name))
            {
                keys.Add(setting.Name);
            }
            else if (!IsSingleValue(below) && FindBelow(below, name) is { } key)
            {
                keys.Add(element is null ? $"{setting.Name}:{key}" : $"{setting.Name}:NAME:{key}");
            }
        }

        return keys.MinBy(key => key.Split(':').Length);
    }

    private void ReportUnknown(string key, IConfigurationSection node, Type type)
    {
        var names = SettingsOf(type).Select(property => property.Name).ToList();
        var nearest = names.MinBy(name => EditDistance.Between(name, node.Key))!;
        string advice;
        if (FindBelow(type, node.Key) is { } deeper)
        {
            advice = $"did you mean {deeper}?";
        }
        else if (EditDistance.Between(nearest, node.Key) <= MaxTypoDistance)
        {
            advice = $"did you mean {nearest}?";
        }
        else if (type == typeof(ElectionOptions) && names.Exists(name => node.GetSection(name).Exists()))
        {
            var election = problems.Key(ConfigurationPath.GetParentPath(key)!);
            advice = $"a key or a partition cannot have its own section. {GroupAdvice.NoSettingsForKeys(election)}";
        }
        else
        {
            advice = $"the valid settings are {string.Join(", ", names)}.";
        }

        problems.AddWithoutValue(key, $"is not a setting; {advice}");
    }
}
