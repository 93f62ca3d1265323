using System.ComponentModel;
using System.Text.Json.Nodes;
using System.Text.Json.Schema;
using System.Text.Json.Serialization.Metadata;
using Failover.AspNetCore.Overviews;
using Failover.AspNetCore.Responses;
using Failover.Audit;
using Failover.Serialization;
using Failover.Shared;

namespace Failover.AspNetCore.OpenApi;

/// <summary>Generates JSON schemas for the API's types from the metadata that is used to serialize them.</summary>
internal sealed class SchemaRegistry
{
    // These types become named components; all others are inlined.
    private static readonly HashSet<Type> Named =
    [
        typeof(ClusterStatus), typeof(ElectionStatus), typeof(MemberStatus), typeof(PromotionRequest), typeof(AuditRecord),
        typeof(Explanation), typeof(OperatorResult), typeof(PromotionPolicy), typeof(LeaderInfo), typeof(CandidateReport),
        typeof(Evidence), typeof(TermRecord), typeof(OperatorNote), typeof(Approval), typeof(HandOver), typeof(Pause),
        typeof(Quarantine), typeof(PassedOver), typeof(Sighting), typeof(Problem), typeof(ElectionTotals),
        typeof(ElectionSelector), typeof(BalanceReport), typeof(RepeatedFailure),
    ];

    private readonly SortedDictionary<string, JsonNode> _schemas = new(StringComparer.Ordinal);

    /// <summary>The schemas referenced so far, by name.</summary>
    public JsonObject Schemas => new(_schemas.Select(schema => KeyValuePair.Create(schema.Key, (JsonNode?)schema.Value)));

    /// <summary>Returns the schema of a request or response body, as a reference if the type is a named component.</summary>
    public JsonNode Of(Type type)
    {
        if (ElementOf(type) is { } element)
        {
            return new JsonObject { ["type"] = "array", ["items"] = Of(element) };
        }

        if (type == typeof(string))
        {
            return new JsonObject { ["type"] = "string" };
        }

        Define(type);
        return Reference(type);
    }

    private void Define(Type type)
    {
        if (_schemas.ContainsKey(type.Name))
        {
            return;
        }

        // A placeholder stops the recursion if a property refers back to this type.
        _schemas[type.Name] = true;
        _schemas[type.Name] = TypeInfoOf(type).GetJsonSchemaAsNode(new JsonSchemaExporterOptions
        {
            TreatNullObliviousAsNonNullable = true,
            TransformSchemaNode = (context, schema) => Transform(type, context, schema),
        });
    }

    private static JsonTypeInfo TypeInfoOf(Type type)
    {
        if (type.Namespace == typeof(Overview).Namespace || type == typeof(ElectionTotals))
        {
            return OverviewJson.Default.Options.GetTypeInfo(type);
        }

        var options = type.Assembly == typeof(SchemaRegistry).Assembly ? HttpJson.Default.Options : FailoverJson.Default.Options;
        return options.GetTypeInfo(type);
    }

    private JsonNode Transform(Type root, JsonSchemaExporterContext context, JsonNode schema)
    {
        var type = context.TypeInfo.Type;
        if (type != root && Named.Contains(type))
        {
            Define(type);
            var isNullable = schema is JsonObject inline
                && inline["type"] is JsonArray types
                && types.Any(word => word?.GetValue<string>() == "null");
            schema = isNullable
                ? new JsonObject { ["anyOf"] = new JsonArray(Reference(type), new JsonObject { ["type"] = "null" }) }
                : Reference(type);
        }

        if (type == root && type == typeof(PromotionPolicy))
        {
            // The management API requires the name, although the type has a default.
            schema["required"] = new JsonArray("name");
            schema["properties"]!["name"]!.AsObject().Remove("default");
        }

        if (schema is JsonObject described
            && context.PropertyInfo?.AttributeProvider is { } property
            && property.GetCustomAttributes(typeof(DescriptionAttribute), inherit: true) is [DescriptionAttribute text, ..])
        {
            described["description"] = text.Description;
        }

        return schema;
    }

    private static JsonObject Reference(Type type) => new() { ["$ref"] = $"#/components/schemas/{type.Name}" };

    private static Type? ElementOf(Type type) =>
        type.IsGenericType && type.GetGenericTypeDefinition() == typeof(IReadOnlyList<>) ? type.GetGenericArguments()[0] : null;
}
