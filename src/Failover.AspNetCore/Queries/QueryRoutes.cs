using System.Text.Json.Serialization.Metadata;
using Failover.AspNetCore.Access;
using Failover.AspNetCore.Responses;
using Failover.AspNetCore.Routing;
using Failover.Audit;
using Failover.Serialization;
using Failover.Shared;
using Microsoft.AspNetCore.Http;

namespace Failover.AspNetCore.Queries;

/// <summary>The read-only endpoints. They return this member's view of the cluster, filtered for the caller.</summary>
internal sealed class QueryRoutes(ManagementApi api)
{
    private const int DefaultLimit = 100;

    private static readonly QueryParameter SummaryParameter = new(
        "summary", false, "'worst' or 'all' adds the property 'summary', from which the CLI prints the status.");

    private delegate ValueTask<IReadOnlyList<AuditRecord>> RecordReader(long after, int limit, string? election);

    private delegate Task<T> SelectionReader<T>(HttpContext context, Caller caller, IReadOnlyList<ElectionStatus> elections);

    private static FailoverJson Json => FailoverJson.Default;

    public IEnumerable<FailoverRoute> All() =>
    [
        Get("/status", "getStatus", "This member's view of the cluster. With a selector, most other elections are omitted.",
            typeof(ClusterStatus), SendStatusAsync) with { Query = [.. StatusExcerpt.Parameters, SummaryParameter], Problems = [400] },
        GetSelected("/elections", "getElections", "The selected elections that you may see; by default, all.",
            (_, _, elections) => Task.FromResult(elections), Json.IReadOnlyListElectionStatus),
        GetSelected("/explanations", "getExplanations", "The coordinator's explanation of each selected election.",
            ExplainAllAsync, Json.IReadOnlyListExplanation) with { Problems = [400, 404, 503] },
        Get("/elections/{name}", "getElection", "One election.", typeof(ElectionStatus),
            async (context, view) =>
                await ResponseWriter.JsonAsync(
                    context, await view.FindElectionAsync(RequestValues.ReadName(context)), Json.ElectionStatus)) with
        {
            Problems = [400, 404],
        },
        Get("/elections/{name}/explain", "explain", "The coordinator's explanation of the leader or vacancy, and of each candidate.",
            typeof(Explanation), ExplainAsync) with { Problems = [400, 404, 503] },
        Get("/members", "getMembers", "All members.", typeof(IReadOnlyList<MemberStatus>),
            async (context, view) =>
                await ResponseWriter.JsonAsync(context, (await view.StatusAsync()).Members, Json.IReadOnlyListMemberStatus)),
        GetSelected("/requests", "getRequests", "The pending promotion requests of the selected elections.",
            (_, _, elections) => Task.FromResult(OpenRequests(elections)), Json.IReadOnlyListPromotionRequest),
        GetRecords("/audit", "getAudit", "The retained audit records, oldest first.", view => view.ReadAuditAsync),
        GetRecords("/audit/decisions", "getDecisions",
            "The audit records that operators caused, oldest first. The latest 1000 are retained, however many automatic records follow.",
            view => view.ReadDecisionsAsync),
    ];

    private FailoverRoute GetSelected<T>(
        string pattern, string id, string summary, SelectionReader<T> read, JsonTypeInfo<T> type) =>
        new()
        {
            Method = HttpMethods.Get,
            Pattern = pattern,
            AccessLevel = AccessLevel.View,
            Id = id,
            Summary = summary,
            Response = typeof(T),
            Query = SelectorQuery.Parameters,
            Problems = [400, 404],
            Handle = async (context, caller) =>
            {
                ResponseWriter.SetOutage(context.Response, api.Operations.Outage);
                var elections = await api.ViewFor(caller).SelectAsync(SelectorQuery.Read(context.Request), context.RequestAborted);
                await ResponseWriter.JsonAsync(context, await read(context, caller, elections), type);
            },
        };

    private FailoverRoute GetRecords(string pattern, string id, string summary, Func<ClusterView, RecordReader> reader) =>
        Get(pattern, id, summary, typeof(IReadOnlyList<AuditRecord>),
            async (context, view) =>
                await ResponseWriter.JsonAsync(
                    context, await ReadRecordsAsync(context.Request, reader(view)), Json.IReadOnlyListAuditRecord)) with
        {
            Problems = [400],
            Query =
            [
                new QueryParameter("after", true, "The record number to start after. Default: 0, for all retained records."),
                new QueryParameter("limit", true, "The maximum number of records, from 1 to 1000. Default: 100."),
                new QueryParameter("election", false, "Returns only the records of this election."),
            ],
        };

    private FailoverRoute Get(
        string pattern, string id, string summary, Type response, Func<HttpContext, ClusterView, Task> handle) =>
        new()
        {
            Method = HttpMethods.Get,
            Pattern = pattern,
            AccessLevel = AccessLevel.View,
            Id = id,
            Summary = summary,
            Response = response,
            Handle = (context, caller) =>
            {
                ResponseWriter.SetOutage(context.Response, api.Operations.Outage);
                return handle(context, api.ViewFor(caller));
            },
        };

    private static async Task SendStatusAsync(HttpContext context, ClusterView view)
    {
        var excerpt = StatusExcerpt.Read(context.Request);
        var rows = context.Request.Query[SummaryParameter.Name].ToString();
        if (rows is not ("" or "worst" or "all"))
        {
            throw new ProblemException(StatusCodes.Status400BadRequest, "'summary' must be 'worst' or 'all'", SummaryParameter.Name);
        }

        var status = await view.StatusAsync();
        var part = excerpt.Of(status, context.RequestAborted);
        if (rows.Length == 0)
        {
            await ResponseWriter.JsonAsync(context, part, Json.ClusterStatus);
            return;
        }

        var summary = StatusSummary.Of(status, excerpt.Selector, showsAll: rows == "all", context.RequestAborted);
        var summarized = new SummarizedStatus(part, summary);
        await ResponseWriter.JsonAsync(context, summarized, SummaryJson.Default.SummarizedStatus);
    }

    private async Task ExplainAsync(HttpContext context, ClusterView view)
    {
        var name = RequestValues.ReadName(context);
        var explanation = await api.Operations.ExplainAsync(name, context.RequestAborted) ?? throw await view.UnknownAsync(name);
        await ResponseWriter.JsonAsync(context, explanation, Json.Explanation);
    }

    private async Task<IReadOnlyList<Explanation>> ExplainAllAsync(
        HttpContext context, Caller caller, IReadOnlyList<ElectionStatus> elections)
    {
        RequestValues.CheckQuery(context.Request, [.. SelectorQuery.Parameters.Select(parameter => parameter.Name)]);
        await api.Limits.CountElectionsAsync(AccessLevel.View, caller, elections.Count, context.RequestAborted);
        var names = elections.Select(election => election.Name).ToHashSet(StringComparer.Ordinal);

        // A selector ignores case, so it could also match a hidden election.
        return names.Count == 0 ? [] :
        [
            .. (await api.Operations.ExplainEachAsync(new ElectionSelector { Names = [.. names] }, context.RequestAborted))
                .Where(explanation => names.Contains(explanation.Election)),
        ];
    }

    private static IReadOnlyList<PromotionRequest> OpenRequests(IReadOnlyList<ElectionStatus> elections) =>
        [.. elections.Select(election => election.Request).OfType<PromotionRequest>()];

    private static async Task<IReadOnlyList<AuditRecord>> ReadRecordsAsync(HttpRequest request, RecordReader read)
    {
        RequestValues.CheckQuery(request, "after", "limit", "election");
        var after = RequestValues.ReadInteger(request, "after", defaultValue: 0, min: 0);
        var limit = (int)RequestValues.ReadInteger(request, "limit", DefaultLimit, 1, ClusterView.MaxRecords);
        return await read(after, limit, RequestValues.ReadOptionalName(request, "election"));
    }
}
