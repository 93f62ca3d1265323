using System.Globalization;
using Failover.AspNetCore.Responses;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;

namespace Failover.AspNetCore.Routing;

/// <summary>Reads path and query values, and rejects unknown or malformed ones.</summary>
internal static class RequestValues
{
    /// <summary>The route parameter that names an election or a member.</summary>
    public const string Name = "name";

    /// <summary>The name in the path.</summary>
    public static string ReadName(HttpContext context)
    {
        var name = (string)context.GetRouteValue(Name)!;
        NameRule.CheckAny(Name, name);
        return name;
    }

    /// <summary>Rejects unknown query parameters, so that <c>?dryRun=true</c> is not ignored while the command runs for real.</summary>
    public static void CheckQuery(HttpRequest request, params ReadOnlySpan<string> known)
    {
        foreach (var name in request.Query.Keys)
        {
            if (!known.Contains(name))
            {
                var field = TextRule.Quote(name);
                var names = known.IsEmpty ? "none" : string.Join(", ", known);
                throw Reject(field, $"the query parameter '{field}' is not known here; known are: {names}");
            }
        }
    }

    /// <summary>Reads an integer query parameter and checks its range.</summary>
    public static long ReadInteger(HttpRequest request, string name, long defaultValue, long min, long max = long.MaxValue)
    {
        if (!request.Query.TryGetValue(name, out var values))
        {
            return defaultValue;
        }

        if (values is [{ } text] && long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var value)
            && value >= min && value <= max)
        {
            return value;
        }

        var range = max == long.MaxValue ? $"from {min}" : $"from {min} to {max}";
        throw Reject(name, $"'{name}' must be an integer {range}");
    }

    /// <summary>Reads a name from the query, or returns null if it is absent.</summary>
    public static string? ReadOptionalName(HttpRequest request, string field)
    {
        if (!request.Query.TryGetValue(field, out var values) || values is [""])
        {
            return null;
        }

        NameRule.CheckAny(field, values is [{ } name] ? name : "");
        return values;
    }

    private static ProblemException Reject(string field, string message) => new(StatusCodes.Status400BadRequest, message, field);
}
