using System.Globalization;
using System.Security.Cryptography;
using System.Text.Json;
using Failover.AspNetCore.Access;
using Failover.AspNetCore.Responses;
using Failover.AspNetCore.Routing;
using Failover.Shared;
using Microsoft.AspNetCore.Http;
using Microsoft.Net.Http.Headers;

namespace Failover.AspNetCore.Overviews;

/// <summary>The endpoints from which the dashboard reads one page at a time.</summary>
internal sealed class OverviewRoutes(ManagementApi api)
{
    /// <summary>The lease changes constantly, so it is sent outside the body, which can then be revalidated.</summary>
    private const string LeaseHeader = "Failover-Lease-Remaining-Ms";

    /// <summary>Lets the page notice a sign-in in another tab without polling the permissions, which are expensive to evaluate.</summary>
    private const string CallerHeader = "Failover-Caller";

    private const int DefaultLines = 25;

    public IEnumerable<FailoverRoute> All() =>
    [
        new()
        {
            Method = HttpMethods.Get,
            Pattern = "/overview",
            AccessLevel = AccessLevel.View,
            Id = "getOverview",
            Summary = "Totals, the members and one page of elections, worst first. Returns 304 if If-None-Match has the current ETag.",
            Response = typeof(Overview),
            Problems = [400],
            Query = OverviewQuery.Parameters,
            Handle = SendOverviewAsync,
        },
        new()
        {
            Method = HttpMethods.Get,
            Pattern = "/overview/selection",
            AccessLevel = AccessLevel.View,
            Id = "getOverviewSelection",
            Summary = "The rows of all elections that match the filters, without their history, for review before a bulk command.",
            Response = typeof(IReadOnlyList<ElectionRow>),
            Problems = [400],
            Query = ElectionFilter.Parameters,
            Handle = SendSelectionAsync,
        },
        new()
        {
            Method = HttpMethods.Get,
            Pattern = "/overview/audit",
            AccessLevel = AccessLevel.View,
            Id = "getOverviewAudit",
            Summary = "One page of the retained audit records and decisions, newest first, each with texts for display.",
            Response = typeof(IReadOnlyList<AuditLine>),
            Problems = [400],
            Query =
            [
                new QueryParameter("before", true, "The record number to start below. Default: start with the newest record."),
                new QueryParameter("limit", true, $"The maximum number of records, from 1 to 1000. Default: {DefaultLines}."),
                new QueryParameter("election", false, "Returns only the records of this election."),
            ],
            Handle = SendAuditAsync,
        },
    ];

    private static string DashboardPathOf(HttpRequest request)
    {
        var path = request.PathBase.Add(request.Path).ToUriComponent().TrimEnd('/');
        return path[..(path.LastIndexOf('/') + 1)];
    }

    private async Task SendOverviewAsync(HttpContext context, Caller caller)
    {
        var query = OverviewQuery.Read(context.Request);
        var status = await api.ViewFor(caller).StatusAsync();
        var overview = Overview.Of(status, query, DashboardPathOf(context.Request), api.Clock.GetUtcNow(), context.RequestAborted);
        var body = JsonSerializer.SerializeToUtf8Bytes(overview, OverviewJson.Default.Overview);
        var tag = new EntityTagHeaderValue($"\"{Convert.ToHexStringLower(SHA256.HashData(body), 0, 16)}\"");
        var response = context.Response;
        ResponseWriter.SetOutage(response, api.Operations.Outage);
        response.Headers[LeaseHeader] = status.LeaseRemainingMs.ToString("F0", CultureInfo.InvariantCulture);
        response.Headers[CallerHeader] = Uri.EscapeDataString(caller.Actor ?? "");
        response.Headers.ETag = tag.ToString();

        // A proxy that compresses the response makes the tag weak.
        if (context.Request.GetTypedHeaders().IfNoneMatch.Any(known => known.Compare(tag, useStrongComparison: false)))
        {
            response.StatusCode = StatusCodes.Status304NotModified;
            return;
        }

        response.ContentType = "application/json";
        response.ContentLength = body.Length;
        await response.Body.WriteAsync(body, context.RequestAborted);
    }

    private async Task SendSelectionAsync(HttpContext context, Caller caller)
    {
        RequestValues.CheckQuery(context.Request, [.. ElectionFilter.Parameters.Select(parameter => parameter.Name)]);
        var filter = ElectionFilter.Read(context.Request);
        var status = await api.ViewFor(caller).StatusAsync();
        var (isOutage, drained) = (status.Outage is not null, VacancySummary.DrainedMembers(status));
        var elections = filter.Select(status, context.RequestAborted);
        IReadOnlyList<ElectionRow> rows =
            [.. elections.Select(election => ElectionRow.Of(election, isOutage, drained) with { History = [] })];
        await ResponseWriter.JsonAsync(context, rows, OverviewJson.Default.IReadOnlyListElectionRow);
    }

    private async Task SendAuditAsync(HttpContext context, Caller caller)
    {
        var (request, view) = (context.Request, api.ViewFor(caller));
        RequestValues.CheckQuery(request, "before", "limit", "election");
        var before = RequestValues.ReadInteger(request, "before", defaultValue: long.MaxValue, min: 1);
        var limit = (int)RequestValues.ReadInteger(request, "limit", DefaultLines, 1, ClusterView.MaxRecords);
        var records = RequestValues.ReadOptionalName(request, "election") is { } election
            ? await view.ReadAuditAsync(0, int.MaxValue, election)
            : await view.FilterAsync(view.ReadWithOlderDecisions(0, ClusterView.MaxRecords));
        IReadOnlyList<AuditLine> lines = [.. records.Where(record => record.Number < before).Reverse().Take(limit).Select(AuditLine.Of)];
        await ResponseWriter.JsonAsync(context, lines, OverviewJson.Default.IReadOnlyListAuditLine);
    }
}
