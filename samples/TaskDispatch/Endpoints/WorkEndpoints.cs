using System.Data.Common;
using Failover;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.Extensions.Options;
using TaskDispatch.Dispatching;
using TaskDispatch.Store;

namespace TaskDispatch.Endpoints;

/// <summary>The dispatcher's HTTP endpoints. Every member serves them, and non-leaders respond with the leader's address.</summary>
public static class WorkEndpoints
{
    private const int MaxTextLength = 200;

    public static void MapWorkEndpoints(this IEndpointRouteBuilder routes)
    {
        routes.MapPost("/work/next", NextAsync);
        routes.MapPost("/work/{id:long}/result", RecordAsync);
        routes.MapGet("/status", StatusAsync);
    }

    /// <summary>
    /// Returns 200 with a task, 204 if the long poll times out, 421 if this member is not the leader, or 503 on a database error.
    /// </summary>
    private static async Task<IResult> NextAsync(
        WorkRequest request,
        ActiveQueue activeQueue,
        [FromKeyedServices(TaskDispatchOptions.Election)] ILeaderElection election,
        IOptions<TaskDispatchOptions> options,
        TimeProvider time,
        CancellationToken cancellationToken)
    {
        if (!IsName(request.Worker))
        {
            return TypedResults.BadRequest();
        }

        using var timeout = new CancellationTokenSource(options.Value.LongPoll, time);
        using var end = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, cancellationToken);
        try
        {
            return await WithQueueAsync(activeQueue, election, async queue =>
                TypedResults.Ok(await queue.AssignNextAsync(request.Worker, end.Token)));
        }
        catch (OperationCanceledException) when (timeout.IsCancellationRequested)
        {
            return TypedResults.NoContent();
        }
    }

    /// <summary>
    /// Returns 200 if the task now has a result (this or an earlier one), 404 for an unknown task, or 421 and 503 as above.
    /// </summary>
    private static async Task<IResult> RecordAsync(
        long id,
        ResultSubmission submission,
        ActiveQueue activeQueue,
        [FromKeyedServices(TaskDispatchOptions.Election)] ILeaderElection election)
    {
        if (!IsName(submission.Worker) || !IsName(submission.Result))
        {
            return TypedResults.BadRequest();
        }

        return await WithQueueAsync(activeQueue, election, async queue =>
        {
            // The work is already done, so record it even if the worker has disconnected.
            var outcome = await queue.RecordResultAsync(id, submission.Worker, submission.Result, CancellationToken.None);
            return outcome == ResultOutcome.UnknownTask ? TypedResults.NotFound() : TypedResults.Ok(new ResultReceipt(outcome));
        });
    }

    /// <summary>Returns 200 with the status, or 503 on a database error.</summary>
    private static async Task<Results<Ok<MemberStatus>, StatusCodeHttpResult>> StatusAsync(
        ITaskStore store,
        [FromKeyedServices(TaskDispatchOptions.Election)] ILeaderElection election,
        IOptions<TaskDispatchOptions> options,
        CancellationToken cancellationToken)
    {
        try
        {
            var counts = await store.CountAsync(cancellationToken);
            var seen = election.Current;
            return TypedResults.Ok(new MemberStatus(
                options.Value.Member, election.IsLeader, seen.Leader?.Member, seen.Leader?.Address, seen.Term, counts));
        }
        catch (DbException)
        {
            return TypedResults.StatusCode(StatusCodes.Status503ServiceUnavailable);
        }
    }

    private static async Task<IResult> WithQueueAsync(
        ActiveQueue activeQueue, ILeaderElection election, Func<DispatchQueue, Task<IResult>> handle)
    {
        try
        {
            return activeQueue.Current is { } queue ? await handle(queue) : Misdirected(election.Current);
        }
        catch (Exception lost) when (lost is LeadershipLostException or StaleTermException)
        {
            return Misdirected(election.Current);
        }
        catch (DbException)
        {
            return TypedResults.StatusCode(StatusCodes.Status503ServiceUnavailable);
        }
    }

    private static JsonHttpResult<NotTheLeader> Misdirected(ElectionSnapshot seen) => TypedResults.Json(
        new NotTheLeader(seen.Leader?.Member, seen.Leader?.Address, seen.Term),
        EndpointJson.Default.NotTheLeader,
        statusCode: StatusCodes.Status421MisdirectedRequest);

    private static bool IsName(string? text) => text is { Length: > 0 and <= MaxTextLength };
}
