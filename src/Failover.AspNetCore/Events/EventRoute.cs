using System.Globalization;
using Failover.AspNetCore.Access;
using Failover.AspNetCore.Queries;
using Failover.AspNetCore.Responses;
using Failover.AspNetCore.Routing;
using Microsoft.AspNetCore.Http;
using Microsoft.Net.Http.Headers;

namespace Failover.AspNetCore.Events;

/// <summary>Streams status changes and audit records as server-sent events.</summary>
internal sealed class EventRoute(ManagementApi api)
{
    private const string LastEventId = "Last-Event-ID";

    private readonly StreamLimiter _limiter = new(api.Options);

    public FailoverRoute Route => new()
    {
        Method = HttpMethods.Get,
        Pattern = "/events",
        AccessLevel = AccessLevel.View,
        Id = "getEvents",
        Summary = "Server-sent events: 'status' (a ClusterStatus, at the start and after each change) and 'audit' (an AuditRecord). " +
            $"Each id is the number of the last audit record sent. Send it as {LastEventId} to resume the stream on any member.",
        Response = typeof(string),
        ResponseContentType = "text/event-stream",
        Problems = [400, 503],
        Query =
        [
            new QueryParameter("after", true, $"The record number to start after, if {LastEventId} is absent. Default: new records only."),
            new QueryParameter("only", false, "'changes' replaces all events with 'change', whose data is the log index."),
            .. StatusExcerpt.Parameters,
        ],
        IsStream = true,
        Handle = HandleAsync,
    };

    private async Task HandleAsync(HttpContext context, Caller caller)
    {
        RequestValues.CheckQuery(context.Request, [.. Route.Query.Select(parameter => parameter.Name)]);
        var after = ReadPosition(context.Request);
        var excerpt = StatusExcerpt.Read(context.Request);
        var isChangesOnly = ReadChangesOnly(context.Request);

        // An invalid selector must be reported before the response starts.
        excerpt.Validate(api.Operations.Status);
        using var slot = _limiter.Acquire(caller);
        using var duration = new CancellationTokenSource(api.Options.EventStreamDuration, api.Clock);
        using var ending = CancellationTokenSource.CreateLinkedTokenSource(context.RequestAborted, api.Stopping, duration.Token);
        context.Response.Headers[HeaderNames.ContentType] = "text/event-stream";
        await using var stream = new EventStream(api, api.ViewFor(caller), context.Response, after)
        {
            IsChangesOnly = isChangesOnly,
            Excerpt = excerpt,
        };
        await stream.RunAsync(ending);
    }

    private static bool ReadChangesOnly(HttpRequest request) => request.Query["only"].ToString() switch
    {
        "" => false,
        "changes" => true,
        _ => throw new ProblemException(StatusCodes.Status400BadRequest, "'only' must be 'changes'", "only"),
    };

    private static long? ReadPosition(HttpRequest request)
    {
        if (request.Headers.TryGetValue(LastEventId, out var values) && values is not [""])
        {
            return values is [{ } text] && long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
                ? number
                : throw new ProblemException(
                    StatusCodes.Status400BadRequest, $"{LastEventId} must be the id of an event of this stream", LastEventId);
        }

        var after = RequestValues.ReadInteger(request, "after", defaultValue: -1, min: 0);
        return after < 0 ? null : after;
    }
}
