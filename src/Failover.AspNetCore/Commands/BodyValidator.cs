using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using Failover.AspNetCore.Responses;
using Failover.AspNetCore.Routing;
using Microsoft.AspNetCore.Http;

namespace Failover.AspNetCore.Commands;

/// <summary>Validates JSON against its target type, and reports errors by field name.</summary>
internal static class BodyValidator
{
    /// <summary>Rejects unknown, missing and misspelled fields.</summary>
    public static void Check(JsonElement element, JsonTypeInfo type, string path = "")
    {
        if (element.ValueKind != JsonValueKind.Object)
        {
            throw path.Length == 0
                ? new ProblemException(StatusCodes.Status400BadRequest, "the body must be a JSON object")
                : Reject(path.TrimEnd('.'), $"'{path.TrimEnd('.')}' must be an object");
        }

        foreach (var property in element.EnumerateObject())
        {
            CheckProperty(property, type, path);
        }

        foreach (var required in type.Properties.Where(IsRequired))
        {
            if (!element.TryGetProperty(required.Name, out _))
            {
                throw Reject(path + required.Name, $"'{path}{required.Name}' is missing");
            }
        }
    }

    /// <summary>Converts a serializer exception into an error that names the field.</summary>
    public static ProblemException Explain(JsonException error, JsonTypeInfo type)
    {
        var path = error.Path is { } found && found.StartsWith("$.", StringComparison.Ordinal) ? found[2..] : "";
        if (path.Length == 0)
        {
            return new ProblemException(StatusCodes.Status400BadRequest, "the body is not what is expected here");
        }

        JsonPropertyInfo? property = null;
        var at = type;
        foreach (var part in path.Split('.'))
        {
            property = at.Properties.FirstOrDefault(candidate => candidate.Name == part.Split('[')[0]);
            if (property is null)
            {
                break;
            }

            at = type.Options.GetTypeInfo(property.PropertyType);
            at = at.ElementType is { } item && part.EndsWith(']') ? type.Options.GetTypeInfo(item) : at;
        }

        return Reject(path, $"'{path}' must be {(property is null ? "something else" : Describe(at.Type))}");
    }

    /// <summary>The default name of a policy suits stored data, but in a request it would silently switch approval off.</summary>
    private static bool IsRequired(JsonPropertyInfo property) =>
        property.IsRequired || (property.DeclaringType == typeof(PromotionPolicy) && property.Name == "name");

    private static void CheckProperty(JsonProperty property, JsonTypeInfo type, string path)
    {
        var name = property.Name;
        var fields = type.Properties.Where(candidate => candidate.Get is not null);
        if (fields.FirstOrDefault(candidate => candidate.Name == name) is not { } known)
        {
            var field = path + TextRule.Quote(name);
            var names = string.Join(", ", fields.Select(candidate => path + candidate.Name));
            throw Reject(field, $"'{field}' is not known here; known are: {names}");
        }

        var inner = type.Options.GetTypeInfo(known.PropertyType);
        if (inner.Kind == JsonTypeInfoKind.Object && property.Value.ValueKind != JsonValueKind.Null)
        {
            Check(property.Value, inner, path + name + ".");
        }
        else if (inner.ElementType is { } itemType && property.Value.ValueKind == JsonValueKind.Array
            && type.Options.GetTypeInfo(itemType) is { Kind: JsonTypeInfoKind.Object } itemInfo)
        {
            foreach (var (index, item) in property.Value.EnumerateArray().Index())
            {
                Check(item, itemInfo, $"{path}{name}[{index}].");
            }
        }
        else if (known.PropertyType.IsEnum && property.Value.ValueKind != JsonValueKind.String)
        {
            throw Reject(path + name, $"'{path}{name}' must be {Describe(known.PropertyType)}");
        }
    }

    private static string Describe(Type type)
    {
        var plain = Nullable.GetUnderlyingType(type) ?? type;
        return plain switch
        {
            _ when plain == typeof(string) => "a text",
            _ when plain == typeof(bool) => "true or false",
            _ when plain == typeof(int) || plain == typeof(long) => "an integer",
            { IsEnum: true } => $"one of {string.Join(", ", Enum.GetNames(plain))}",
            { IsGenericType: true } => "an array",
            _ => "an object",
        };
    }

    private static ProblemException Reject(string field, string message) => new(StatusCodes.Status400BadRequest, message, field);
}
