using System.Reflection;
using System.Text.Json.Serialization.Metadata;
using Failover.Serialization;

namespace Failover.Core.Tests.Serialization;

/// <summary>
/// Pins the JSON names of log entries, snapshots and messages, so that renaming a property cannot change a format.
/// <c>FAILOVER_REWRITE=1</c> rewrites the golden file; only added names are compatible.
/// </summary>
public sealed class JsonNamesTests
{
    private static readonly string GoldenFile = Path.Combine(
        typeof(JsonNamesTests).Assembly.GetCustomAttributes<AssemblyMetadataAttribute>().Single(item => item.Key == "ScenarioFolder").Value!,
        "..",
        "Serialization",
        "json-names.txt");

    private readonly HashSet<Type> _visited = [];
    private readonly List<string> _lines = [];

    [Fact]
    public void Stored_and_sent_names_match_the_golden_file()
    {
        Visit("entry", typeof(LogEntry));
        Visit("message", typeof(SessionMessage));
        Visit("snapshot", typeof(ClusterSnapshot));
        Visit("query", typeof(Failover.Following.StateQuery));
        Visit("update", typeof(Failover.Following.StateUpdate));
        if (Environment.GetEnvironmentVariable("FAILOVER_REWRITE") == "1")
        {
            File.WriteAllLines(GoldenFile, _lines);
        }

        Assert.Equal(File.ReadAllLines(GoldenFile), _lines);
    }

    /// <summary>Lists each type once, under the first JSON path that reaches it.</summary>
    private void Visit(string path, Type type)
    {
        type = Nullable.GetUnderlyingType(type) ?? type;
        if (!_visited.Add(type) || CoreJson.Default.GetTypeInfo(type) is not { } info)
        {
            return;
        }

        if (type.IsEnum)
        {
            _lines.Add($"{path} = {string.Join(" | ", Enum.GetNames(type))}");
        }
        else if (info.ElementType is { } element)
        {
            Visit(path, element);
        }
        else if (info.PolymorphismOptions is { } options)
        {
            foreach (var derived in options.DerivedTypes)
            {
                Visit($"{path}[{options.TypeDiscriminatorPropertyName}={derived.TypeDiscriminator}]", derived.DerivedType);
            }
        }
        else if (info.Kind == JsonTypeInfoKind.Object)
        {
            JsonPropertyInfo[] properties = [.. info.Properties.Where(property => property.Get is not null)];
            _lines.Add($"{path} {{{string.Join(", ", properties.Select(property => property.Name))}}}");
            Array.ForEach(properties, property => Visit($"{path}.{property.Name}", property.PropertyType));
        }
    }
}
