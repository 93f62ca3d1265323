using Failover.AspNetCore.Access;
using Failover.AspNetCore.Responses;
using Failover.AspNetCore.Routing;
using Failover.Shared;
using Microsoft.AspNetCore.Http;

namespace Failover.AspNetCore.Queries;

/// <summary>Anonymous endpoints that let load balancers and applications find the leader.</summary>
internal sealed class LeaderRoutes(ManagementApi api)
{
    private const string Key = "key";

    public IEnumerable<FailoverRoute> All() =>
    [
        Get(
            "/elections/{name}/is-leader",
            "isLeader",
            "Returns 200 if this member is the leader and its lease is valid, and 503 otherwise.",
            null,
            IsLeaderAsync),
        Get(
            "/elections/{name}/leader",
            "getLeader",
            "Returns the current leader and its term, or 503 if there is none or this member is not connected to the cluster.",
            typeof(CurrentLeader),
            LeaderAsync),
    ];

    private static FailoverRoute Get(string pattern, string id, string summary, Type? response, Func<HttpContext, Task> handle) => new()
    {
        Method = HttpMethods.Get,
        AllowsHead = true,
        Pattern = pattern,
        AccessLevel = AccessLevel.Open,
        Id = id,
        Summary = summary,
        Response = response,
        Query = [new QueryParameter(Key, false, "The key of an election, if the path names its group.")],
        Problems = [400, 404, 503],
        Handle = (context, _) => handle(context),
    };

    private Task IsLeaderAsync(HttpContext context)
    {
        var name = ReadElection(context);
        if (FindLocal(name) is { IsLeader: true })
        {
            context.Response.ContentLength = 0;
            return Task.CompletedTask;
        }

        _ = FindLeader(context, name);
        return ResponseWriter.ProblemAsync(context, Unavailable(name, $"this member is not the leader of {Describe(name)}"));
    }

    private Task LeaderAsync(HttpContext context)
    {
        var name = ReadElection(context);
        return FindLeader(context, name) is { } leader
            ? ResponseWriter.JsonAsync(context, leader, HttpJson.Default.CurrentLeader)
            : ResponseWriter.ProblemAsync(context, Unavailable(name, $"{Describe(name)} has no leader"));
    }

    /// <summary>An election's own name always means that election, because the query may belong to a proxy.</summary>
    private string ReadElection(HttpContext context)
    {
        var name = RequestValues.ReadName(context);
        if (!context.Request.Query.TryGetValue(Key, out var keys) || NameSyntax.GroupOf(name) is not null || Exists(name))
        {
            return name;
        }

        if (keys is not [{ } key] || ElectionNames.NameOf(name, key) is not { } election)
        {
            throw new ProblemException(
                StatusCodes.Status400BadRequest,
                $"'{Key}' must be given once, with 1 to {ElectionKey.MaxKeyLength} characters, and the path must name an election group",
                Key);
        }

        return election;
    }

    private bool Exists(string name) => FindLocal(name) is not null || api.Operations.FindElection(name) is not null;

    /// <summary>A test double may replace a registered election. An election of a group has none, and may be left at any moment.</summary>
    private ILeaderElection? FindLocal(string name) => api.Elections.Names.Contains(name) ? api.Election(name) : api.Elections.Find(name);

    private CurrentLeader? FindLeader(HttpContext context, string name)
    {
        var local = FindLocal(name);
        if ((local is null ? api.Operations.Outage : context.RequestServices.GetOutage(local)) is not null)
        {
            throw new ProblemException(Unavailable(name, Problems.DescribeUnknownLeader(name)));
        }

        if (local?.Current is { } current)
        {
            return CurrentLeader.Of(current.Leader, current.Term);
        }

        // An election that only other members have registered is still part of the cluster status.
        var election = api.Operations.FindElection(name) ?? throw Unknown(name);
        return CurrentLeader.Of(election.Leader, election.Term);
    }

    /// <summary>The caller is anonymous, so the message names no election or group that it has not named itself.</summary>
    private ProblemException Unknown(string name)
    {
        var hint = "";
        if (ElectionNames.ReadAsKey(name) is { } stored && Exists(stored))
        {
            hint = $"; {ElectionNames.KeyHint(stored)}";
        }
        else if (NameSyntax.GroupOf(name) is { } group)
        {
            hint = $"; check the spelling of the group '{group}', and that a member has joined the key";
        }

        return new ProblemException(StatusCodes.Status404NotFound, $"there is no election {Describe(name)}{hint}", RequestValues.Name);
    }

    private static string Describe(string election) => $"'{ElectionNames.Display(election)}'";

    private static Problem Unavailable(string election, string detail) =>
        Problems.Create(StatusCodes.Status503ServiceUnavailable, detail) with { Election = election };
}
