using Failover;

namespace TaskDispatch.Endpoints;

/// <summary>Leadership operations over HTTP, for the demo and the tests. A production service would authenticate callers.</summary>
public static class LeadershipEndpoints
{
    public static void MapLeadershipEndpoints(this IEndpointRouteBuilder routes)
    {
        routes.MapGet("/coordinator", (IFailoverCluster cluster) => cluster.Coordinator ?? "");
        routes.MapPost("/leadership/confirm", ConfirmAsync);
        routes.MapPost("/leadership/hand-over", HandOverAsync);
    }

    /// <summary>
    /// Returns 200 with this member's term once a majority confirms it, 421 if it is not the leader, or 503 without a majority.
    /// </summary>
    private static async Task<IResult> ConfirmAsync(
        [FromKeyedServices(TaskDispatchOptions.Election)] ILeaderElection election,
        IFailoverCluster cluster,
        CancellationToken cancellationToken)
    {
        try
        {
            var leadership = await election.ConfirmAsync(cancellationToken);
            return TypedResults.Ok(new LeadershipResponse(cluster.Member, leadership.Term));
        }
        catch (LeadershipLostException)
        {
            var seen = election.Current;
            return TypedResults.Json(
                new NotTheLeader(seen.Leader?.Member, seen.Leader?.Address, seen.Term),
                EndpointJson.Default.NotTheLeader,
                statusCode: StatusCodes.Status421MisdirectedRequest);
        }
        catch (FailoverException)
        {
            return TypedResults.StatusCode(StatusCodes.Status503ServiceUnavailable);
        }
    }

    /// <summary>Returns 200 with the leader and term after the handover, or 503 if it was rejected or abandoned.</summary>
    private static async Task<IResult> HandOverAsync(
        string? to, [FromKeyedServices(TaskDispatchOptions.Election)] ILeaderElection election, CancellationToken cancellationToken)
    {
        try
        {
            var after = await election.HandOverAsync(to, cancellationToken);
            return TypedResults.Ok(new LeadershipResponse(after.Leader?.Member, after.Term));
        }
        catch (FailoverException error)
        {
            return TypedResults.Text(error.Message, statusCode: StatusCodes.Status503ServiceUnavailable);
        }
    }
}
