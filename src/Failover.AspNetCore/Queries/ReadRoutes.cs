using Failover.AspNetCore.Access;
using Failover.AspNetCore.Responses;
using Failover.AspNetCore.Routing;
using Failover.Audit;
using Failover.Serialization;
using Microsoft.AspNetCore.Http;

namespace Failover.AspNetCore.Queries;

/// <summary>The read-only endpoints. They return this member's view of the cluster, filtered for the caller.</summary>
internal sealed class ReadRoutes(OperatorInterface http)
{
    private const int UsualRecords = 100;

    private delegate ValueTask<IReadOnlyList<AuditRecord>> RecordReader(long after, int limit, string? election);

    private static FailoverJson Json => FailoverJson.Default;

    /// <summary>The routes.</summary>
    public IEnumerable<FailoverRoute> All() =>
    [
        Get("/status", "getStatus", "This member's view of the cluster.", typeof(ClusterStatus),
            async (context, sight) => await ResponseWriter.JsonAsync(context, await sight.StatusAsync(), Json.ClusterStatus)),
        Get("/elections", "getElections", "All elections that you may see.", typeof(IReadOnlyList<ElectionStatus>),
            async (context, sight) =>
                await ResponseWriter.JsonAsync(context, (await sight.StatusAsync()).Elections, Json.IReadOnlyListElectionStatus)),
        Get("/elections/{name}", "getElection", "One election.", typeof(ElectionStatus),
            async (context, sight) =>
                await ResponseWriter.JsonAsync(
                    context, await sight.FindElectionAsync(RequestValues.ReadName(context)), Json.ElectionStatus)) with
        {
            Problems = [400, 404],
        },
        Get("/elections/{name}/explain", "explain", "The coordinator's explanation of the leader or vacancy, and of each candidate.",
            typeof(Explanation), ExplainAsync) with { Problems = [400, 404, 503] },
        Get("/members", "getMembers", "All members.", typeof(IReadOnlyList<MemberStatus>),
            async (context, sight) =>
                await ResponseWriter.JsonAsync(context, (await sight.StatusAsync()).Members, Json.IReadOnlyListMemberStatus)),
        Get("/requests", "getRequests", "The pending promotion requests.", typeof(IReadOnlyList<PromotionRequest>),
            async (context, sight) =>
                await ResponseWriter.JsonAsync(context, OpenRequests(await sight.StatusAsync()), Json.IReadOnlyListPromotionRequest)),
        GetRecords("/audit", "getAudit", "The retained audit records, oldest first.", sight => sight.ReadAuditAsync),
        GetRecords("/audit/decisions", "getDecisions",
            "The audit records that operators caused, oldest first. The latest 1000 are retained, however many automatic records follow.",
            sight => sight.ReadDecisionsAsync),
    ];

    private FailoverRoute GetRecords(string pattern, string id, string summary, Func<Sight, RecordReader> reader) =>
        Get(pattern, id, summary, typeof(IReadOnlyList<AuditRecord>),
            async (context, sight) =>
                await ResponseWriter.JsonAsync(
                    context, await ReadRecordsAsync(context.Request, reader(sight)), Json.IReadOnlyListAuditRecord)) with
        {
            Problems = [400],
            Query =
            [
                new QueryParameter("after", true, "The record number to start after. Default: 0, for all retained records."),
                new QueryParameter("limit", true, "The maximum number of records, from 1 to 1000. Default: 100."),
                new QueryParameter("election", false, "Returns only the records of this election."),
            ],
        };

    private FailoverRoute Get(string pattern, string id, string summary, Type response, Func<HttpContext, Sight, Task> handle) => new()
    {
        Method = HttpMethods.Get,
        Pattern = pattern,
        Audience = Audience.View,
        Id = id,
        Summary = summary,
        Response = response,
        Handle = (context, caller) =>
        {
            ResponseWriter.SetOutage(context.Response, http.Operations.Outage);
            return handle(context, http.See(caller));
        },
    };

    private async Task ExplainAsync(HttpContext context, Sight sight)
    {
        var name = RequestValues.ReadName(context);
        var explanation = await http.Operations.ExplainAsync(name, context.RequestAborted) ?? throw await sight.UnknownAsync(name);
        await ResponseWriter.JsonAsync(context, explanation, Json.Explanation);
    }

    private static IReadOnlyList<PromotionRequest> OpenRequests(ClusterStatus status) =>
        [.. status.Elections.Select(election => election.Request).OfType<PromotionRequest>()];

    private static async Task<IReadOnlyList<AuditRecord>> ReadRecordsAsync(HttpRequest request, RecordReader read)
    {
        RequestValues.CheckQuery(request, "after", "limit", "election");
        var after = RequestValues.ReadInteger(request, "after", otherwise: 0, least: 0);
        var limit = (int)RequestValues.ReadInteger(request, "limit", UsualRecords, 1, Sight.MostRecords);
        return await read(after, limit, RequestValues.ReadOptionalName(request, "election"));
    }
}
