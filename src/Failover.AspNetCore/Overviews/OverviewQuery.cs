using Failover.AspNetCore.Responses;
using Failover.AspNetCore.Routing;
using Failover.Shared;
using Microsoft.AspNetCore.Http;

namespace Failover.AspNetCore.Overviews;

/// <summary>The filters and the page of an <see cref="Overview"/>.</summary>
internal sealed record OverviewQuery
{
    private const int DefaultRows = 25;
    private const int MaxRows = 1_000;
    private const int MaxNames = 25;
    private const string States = "no-leader, request, paused or led";

    /// <summary>The query parameters.</summary>
    public static IReadOnlyList<QueryParameter> Parameters { get; } =
    [
        new("find", false, "Words that an election's name must contain, in any case."),
        new("state", false, $"One of {States}. Default: all."),
        new("member", false, "Selects the elections that this member leads or, during a vacancy, led last or is proposed for."),
        new("offset", true, "The number of rows to skip. Default: 0."),
        new("limit", true, $"The maximum number of rows, from 1 to {MaxRows}. Default: {DefaultRows}."),
        new("expand", false, $"Up to {MaxNames} comma-separated partition sets, or groups as NAME~*, whose elections are listed."),
        new("details", false, $"Up to {MaxNames} comma-separated elections whose complete status is included."),
    ];

    public required IReadOnlyList<string> Words { get; init; }

    public required string? State { get; init; }

    public required string? Member { get; init; }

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
            Words = request.Query["find"].ToString() is { Length: <= NameSyntax.MaxLength } find
                ? find.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries)
                : throw Reject("find", $"must have at most {NameSyntax.MaxLength} characters"),
            State = request.Query["state"].ToString().ToLowerInvariant() switch
            {
                "" => null,
                ("no-leader" or "request" or "paused" or "led") and var state => state,
                _ => throw Reject("state", $"must be {States}"),
            },
            Member = RequestValues.ReadOptionalName(request, "member"),
            Offset = (int)RequestValues.ReadInteger(request, "offset", defaultValue: 0, min: 0, int.MaxValue),
            Limit = (int)RequestValues.ReadInteger(request, "limit", DefaultRows, 1, MaxRows),
            Expand = ReadNames(request, "expand"),
            Details = ReadNames(request, "details"),
        };
    }

    /// <summary>Whether an election passes all filters.</summary>
    public bool Matches(ElectionStatus election, ElectionCondition condition) =>
        MatchesName(election.Name) && (Member is null || Concerns(election, Member)) && State switch
        {
            "no-leader" => condition <= ElectionCondition.Vacant,
            "request" => condition <= ElectionCondition.Requested,
            "paused" => election.Pause is not null,
            "led" => condition > ElectionCondition.Vacant,
            _ => true,
        };

    /// <summary>Whether the filters select individual partitions of a set, which must then be listed.</summary>
    public bool Narrows(string set) => State is not null || Member is not null || !MatchesName(set);

    private bool MatchesName(string name) => Words.All(word => name.Contains(word, StringComparison.OrdinalIgnoreCase));

    private static bool Concerns(ElectionStatus election, string member) => election.Leader is { } leader
        ? leader.Member == member
        : election.Request?.Candidate?.Member == member || (election.History is [.., var last] && last.Leader.Member == member);

    private static HashSet<string> ReadNames(HttpRequest request, string field)
    {
        var names = request.Query[field].ToString().Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
        Array.ForEach(names, name => NameRule.CheckAny(field, name.EndsWith("~*", StringComparison.Ordinal) ? name[..^2] : name));
        return names.Length <= MaxNames ? [.. names] : throw Reject(field, $"must list at most {MaxNames} names");
    }

    private static ProblemException Reject(string field, string rule) => new(StatusCodes.Status400BadRequest, $"'{field}' {rule}", field);
}
