using System.Reflection;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using System.Xml.Linq;
using Failover;

namespace Samples.Tests.Docs;

/// <summary>Makes the schema of the settings from the options' types and their documentation.</summary>
internal static partial class SettingsSchema
{
    private const string Time = @"^((\d+\.)?([01]?\d|2[0-3]):[0-5]?\d(:[0-5]?\d(\.\d{1,7})?)?|\d{1,6}:\d{1,6}:\d{1,6}(\.\d{1,7})?)$";

    /// <summary>The lowest and the highest value of each number.</summary>
    public static readonly IReadOnlyDictionary<string, (double Lowest, double Highest)> Ranges = new Dictionary<string, (double, double)>
    {
        ["FailoverOptions.ClockRateTolerance"] = (0, 0.5),
        ["ElectionOptions.Priority"] = (-1000, 1000),
        ["PromotionOptions.Approvals"] = (1, 5),
        ["PromotionOptions.MostPromotions"] = (1, 30),
    };

    private static readonly XDocument Documentation = XDocument.Load(Path.ChangeExtension(typeof(FailoverOptions).Assembly.Location, ".xml"));

    /// <summary>The schema of an <c>appsettings.json</c>, as far as Failover knows it.</summary>
    public static string Create()
    {
        var schema = new JsonObject
        {
            ["$schema"] = "http://json-schema.org/draft-07/schema#",
            ["title"] = "appsettings.json with the settings of Failover",
            ["type"] = "object",
            ["properties"] = new JsonObject { ["Failover"] = ForObject(typeof(FailoverOptions)) },
        };
        return schema.ToJsonString(new JsonSerializerOptions(JsonSerializerOptions.Default)
        {
            WriteIndented = true,
            Encoder = System.Text.Encodings.Web.JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
        }).ReplaceLineEndings("\n") + "\n";
    }

    private static JsonObject ForObject(Type type) => new()
    {
        ["type"] = "object",
        ["properties"] = new JsonObject(type.GetProperties().Select(property => KeyValuePair.Create(property.Name, (JsonNode?)ForProperty(property)))),
        ["additionalProperties"] = false,
    };

    private static JsonObject ForProperty(PropertyInfo property)
    {
        var schema = property.Name == nameof(FailoverOptions.Members)
            ? new JsonObject
            {
                ["type"] = new JsonArray("string", "object", "array"),
                ["additionalProperties"] = ForValue(typeof(string)),
                ["items"] = ForValue(typeof(string)),
            }
            : ForValue(property.PropertyType);
        if (Ranges.TryGetValue($"{property.DeclaringType!.Name}.{property.Name}", out var range))
        {
            (schema["minimum"], schema["maximum"]) = (range.Lowest, range.Highest);
        }

        var described = new JsonObject { ["description"] = Describe(property) };
        foreach (var (key, value) in schema)
        {
            described[key] = value?.DeepClone();
        }

        return described;
    }

    private static JsonObject ForValue(Type type)
    {
        type = Nullable.GetUnderlyingType(type) ?? type;
        return type == typeof(string) ? new() { ["type"] = "string" }
            : type == typeof(bool) ? new() { ["type"] = "boolean" }
            : type == typeof(int) ? new() { ["type"] = "integer" }
            : type == typeof(double) ? new() { ["type"] = "number" }
            : type == typeof(TimeSpan) ? new() { ["type"] = "string", ["pattern"] = Time }
            : type.IsEnum ? new() { ["enum"] = new JsonArray([.. Enum.GetNames(type).Select(name => (JsonNode)name)]) }
            : type == typeof(IList<string>) ? new() { ["type"] = new JsonArray("string", "array"), ["items"] = ForValue(typeof(string)) }
            : type.IsGenericType ? new() { ["type"] = "object", ["additionalProperties"] = ForValue(type.GenericTypeArguments[1]) }
            : ForObject(type);
    }

    /// <summary>The summary of a property, as plain text.</summary>
    private static string Describe(PropertyInfo property)
    {
        var summary = Documentation.Descendants("member")
            .Single(member => member.Attribute("name")!.Value == $"P:{property.DeclaringType!.FullName}.{property.Name}")
            .Element("summary")!;
        foreach (var reference in summary.Descendants("see").ToList())
        {
            reference.ReplaceWith((reference.Attribute("cref") ?? reference.Attribute("langword"))!.Value.Split('(')[0].Split('.')[^1]);
        }

        foreach (var sign in summary.Descendants("c").Where(code => code.Value.Length == 1).ToList())
        {
            sign.Value = $"'{sign.Value}'";
        }

        return Blanks().Replace(summary.Value, " ").Trim();
    }

    [GeneratedRegex(@"\s+")]
    private static partial Regex Blanks();
}
