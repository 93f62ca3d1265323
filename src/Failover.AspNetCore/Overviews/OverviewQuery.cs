using Failover.AspNetCore.Responses;
using Failover.AspNetCore.Routing;
using Microsoft.AspNetCore.Http;

namespace Failover.AspNetCore.Overviews;

/// <summary>The filters and the page of an <see cref="Overview"/>.</summary>
internal sealed record OverviewQuery
{
    private const int DefaultRows = 25;
    private const int MaxRows = 1_000;
    private const int MaxNames = 25;

    /// <summary>The query parameters.</summary>
    public static IReadOnlyList<QueryParameter> Parameters { get; } =
    [
        .. ElectionFilter.Parameters,
        new("offset", true, "The number of rows to skip. Default: 0."),
        new("limit", true, $"The maximum number of rows, from 1 to {MaxRows}. Default: {DefaultRows}."),
        new("expand", false, $"Up to {MaxNames} comma-separated partition sets, or groups as NAME~*, whose elections are listed."),
        new("details", false, $"Up to {MaxNames} comma-separated elections whose complete status is included."),
    ];

    public required ElectionFilter Filter { get; init; }

    public required int Offset { get; init; }

    public required int Limit { get; init; }

    public required IReadOnlySet<string> Expand { get; init; }

    public required IReadOnlySet<string> Details { get; init; }

    /// <summary>Reads and validates the query string.</summary>
    /// <exception cref="ProblemException">A parameter is unknown or malformed.</exception>
    public static OverviewQuery Read(HttpRequest request)
    {
        RequestValues.CheckQuery(request, [.. Parameters.Select(parameter => parameter.Name)]);
        return new OverviewQuery
        {
            Filter = ElectionFilter.Read(request),
            Offset = (int)RequestValues.ReadInteger(request, "offset", defaultValue: 0, min: 0, int.MaxValue),
            Limit = (int)RequestValues.ReadInteger(request, "limit", DefaultRows, 1, MaxRows),
            Expand = ReadNames(request, "expand"),
            Details = ReadNames(request, "details"),
        };
    }

    /// <summary>Creates the response to a malformed parameter.</summary>
    public static ProblemException Reject(string field, string rule) => new(StatusCodes.Status400BadRequest, $"'{field}' {rule}", field);

    private static HashSet<string> ReadNames(HttpRequest request, string field)
    {
        var names = request.Query[field].ToString().Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
        foreach (var name in names)
        {
            NameRule.CheckAny(field, name.EndsWith("~*", StringComparison.Ordinal) ? name[..^2] : name);
        }

        return names.Length <= MaxNames ? [.. names] : throw Reject(field, $"must list at most {MaxNames} names");
    }
}
