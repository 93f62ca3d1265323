using System.Diagnostics.CodeAnalysis;
using System.Reflection;
using Microsoft.Extensions.Configuration;

namespace Failover.Hosting;

/// <summary>
/// Finds what the binder would drop or stumble over: keys that are not settings, and values that cannot be read. The binder itself
/// ignores the former and stops at the first of the latter.
/// </summary>
internal sealed class ConfigurationReader(ConfigurationProblems problems, KeySpelling spelling)
{
    private const int MaxTypoDistance = 3;
    private const string QuotesProblem = "the quotes are part of the value. Remove them: unlike a shell, docker --env-file keeps quotes.";

    /// <summary>The values that the binder can read, by their key below the section.</summary>
    private readonly Dictionary<string, string> _values = new(StringComparer.OrdinalIgnoreCase);

    /// <summary>Binds what can be read of a section to the options, and reports the rest.</summary>
    [DynamicDependency(DynamicallyAccessedMemberTypes.PublicProperties, typeof(FailoverOptions))]
    [DynamicDependency(DynamicallyAccessedMemberTypes.PublicProperties, typeof(QuarantineOptions))]
    [DynamicDependency(DynamicallyAccessedMemberTypes.PublicProperties, typeof(TlsOptions))]
    [DynamicDependency(DynamicallyAccessedMemberTypes.PublicProperties, typeof(AlertOptions))]
    [DynamicDependency(DynamicallyAccessedMemberTypes.PublicProperties, typeof(ElectionOptions))]
    [DynamicDependency(DynamicallyAccessedMemberTypes.PublicProperties, typeof(PromotionOptions))]
    public void Bind(IConfiguration section, FailoverOptions options)
    {
        Inspect(section, typeof(FailoverOptions), string.Empty);
        var readable = _values.ToDictionary(pair => spelling.Of(pair.Key), string? (pair) => pair.Value, StringComparer.OrdinalIgnoreCase);

        // An election with nothing but defaults ("orders": {}) has no value, and the binder would drop it.
        foreach (var election in section.GetSection(nameof(options.Elections)).GetChildren().Where(child => string.IsNullOrEmpty(child.Value)))
        {
            readable.TryAdd(spelling.Of($"{nameof(options.Elections)}:{election.Key}"), string.Empty);
        }

        new ConfigurationBuilder().AddInMemoryCollection(readable).Build().Bind(options);
        options.IsJoinPresent |= section.GetChildren().Any(child => IsKey(child.Key, nameof(options.Join)));
    }

    private void Inspect(IConfiguration node, Type type, string path)
    {
        foreach (var child in node.GetChildren())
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
        var isAddressList = IsKey(key, nameof(FailoverOptions.Join)) || IsKey(key, nameof(FailoverOptions.Members));
        if (node.GetChildren().Any())
        {
            if (!string.IsNullOrWhiteSpace(node.Value))
            {
                problems.Warn(
                    key,
                    isAddressList ? node.Value : "…",
                    $"is ignored, because keys below it are also set, such as {node.GetChildren().First().Path}. Use only one of the two forms.");
            }

            Inspect(node, type, key);
        }
        else if (isAddressList && MemberList.Split(node.Value).Length > 0)
        {
            InspectAddressList(key, node.Value!);
        }
        else if (!isAddressList && !string.IsNullOrEmpty(node.Value))
        {
            problems.Add(key, node.Value, "is a section and cannot have a single value. Set the keys below it.");
        }
    }

    [UnconditionalSuppressMessage("Trimming", "IL2070", Justification = "Bind keeps the properties of all types that are inspected.")]
    private static Type? TypeOfChild(Type type, string key) =>
        ValueOf(type)
        ?? type.GetProperty(key, BindingFlags.Public | BindingFlags.Instance | BindingFlags.IgnoreCase)?.PropertyType;

    /// <summary>What a dictionary or a list holds; null for any other type.</summary>
    private static Type? ValueOf(Type type) =>
        type == typeof(IList<string>) ? typeof(string)
        : type.IsGenericType && type.GetGenericTypeDefinition() == typeof(IDictionary<,>) ? type.GenericTypeArguments[1]
        : null;

    private static bool IsSingleValue(Type type) => type == typeof(string) || type.IsValueType;

    private void InspectValue(string key, IConfigurationSection node, Type type)
    {
        if (node.GetChildren().Any())
        {
            problems.Add(key, null, "is a single value, and has no keys of its own.");
        }
        else if (node.Value is { } value)
        {
            var plainType = Nullable.GetUnderlyingType(type) ?? type;
            var normalized = SettingValues.Normalize(value, plainType);
            if ((IsQuoted(key, value) ? QuotesProblem : SettingValues.FindProblem(normalized, plainType)) is { } problem)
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

    /// <summary>Treats a single value of <c>Join</c> or <c>Members</c> as the list's only entry, which may hold several addresses.</summary>
    private void InspectAddressList(string key, string value)
    {
        var problem = IsQuoted(key, value) ? QuotesProblem
            : value.Trim() is ['[', .., ']'] or ['{', .., '}'] ? "a single value cannot contain a JSON or YAML list. " + ListAdvice(key)
            : IsKey(key, nameof(FailoverOptions.Members)) && !MemberList.IsListOfNamed(value) ? $"every voter needs a name. {ListAdvice(key)}"
            : null;
        if (problem is null)
        {
            _values[$"{key}:0"] = value;
        }
        else
        {
            problems.Add(key, value, problem);
        }
    }

    private static string ListAdvice(string key) => IsKey(key, nameof(FailoverOptions.Members))
        ? "Separate the voters with commas: n1=host1:7101,n2=host2:7101,n3=host3:7101"
        : "Separate the addresses with commas: host1:7101,host2:7101,host3:7101";

    private static bool IsKey(string key, string name) => key.Equals(name, StringComparison.OrdinalIgnoreCase);

    /// <summary>Anyone who knows the address of a webhook can call it.</summary>
    private static bool IsSecret(string key) => EndsWith(key, nameof(AlertOptions.Webhook)) || EndsWith(key, nameof(TlsOptions.Password));

    private static bool EndsWith(string key, string name) => key.EndsWith($":{name}", StringComparison.OrdinalIgnoreCase);

    /// <summary>Whether quotes came with the value that are none of it. Labels and passwords may have some.</summary>
    private static bool IsQuoted(string key, string value) =>
        value.Trim() is ['"', .., '"'] or ['\'', .., '\'']
        && !EndsWith(key, nameof(TlsOptions.Password))
        && !key.StartsWith($"{nameof(FailoverOptions.Labels)}:", StringComparison.OrdinalIgnoreCase);

    [UnconditionalSuppressMessage("Trimming", "IL2070", Justification = "Bind keeps the properties of all types that are inspected.")]
    private void ReportUnknown(string key, IConfigurationSection node, Type type)
    {
        var names = type.GetProperties(BindingFlags.Public | BindingFlags.Instance).Select(property => property.Name).ToList();
        var nearest = names.MinBy(name => EditDistance.Between(name, node.Key))!;
        var advice = EditDistance.Between(nearest, node.Key) <= MaxTypoDistance
            ? $"did you mean {nearest}?"
            : $"the settings here are {string.Join(", ", names)}.";
        problems.Add(key, node.Value, $"is not a setting; {advice}");
    }
}
