using Failover.AspNetCore.Access;
using Failover.AspNetCore.Responses;
using Microsoft.AspNetCore.Http;

namespace Failover.AspNetCore.Routing;

/// <summary>
/// Runs every request through headers, authorization, rate limits and its handler, and converts errors to problem details.
/// </summary>
internal sealed class RoutePipeline(ManagementApi api)
{
    private readonly ResourceGuard _guard = new(api);

    /// <summary>The route as a request delegate.</summary>
    public RequestDelegate For(FailoverRoute route) => context => RunAsync(context, route);

    private async Task RunAsync(HttpContext context, FailoverRoute route)
    {
        ResponseWriter.SetHeaders(context.Response);
        try
        {
            if (HttpMethods.IsPost(route.Method) && CsrfGuard.FindViolation(context.Request) is { } violation)
            {
                throw new ProblemException(StatusCodes.Status403Forbidden, violation.Message, violation.Header);
            }

            if (await api.Authorizer.AuthorizeAsync(context, route.AccessLevel) is { } caller)
            {
                await api.Limits.CountAsync(route.AccessLevel, caller, context.RequestAborted);
                await _guard.CheckAsync(context, route, caller);
                await route.Handle(context, caller);
            }
            else
            {
                LogDenial(context, route, context.Response.StatusCode, "the application's authentication scheme sent the response");
            }
        }
        catch (OperationCanceledException) when (context.RequestAborted.IsCancellationRequested)
        {
            // The client has disconnected.
        }
        catch (Exception error) when (!context.Response.HasStarted)
        {
            await WriteProblemAsync(context, route, error);
        }
    }

    private Task WriteProblemAsync(HttpContext context, FailoverRoute route, Exception error)
    {
        var problem = error switch
        {
            ProblemException rejection => rejection.Problem,
            ElectionSelectorException selector => Problems.Of(selector),
            FailoverException => Problems.Create(StatusCodes.Status503ServiceUnavailable, error.Message),
            BadHttpRequestException bad => Problems.Create(bad.StatusCode, bad.Message),
            _ => null,
        };
        if (problem is null)
        {
            api.Logger.Failed(error, route.Method, route.Pattern);
            problem = Problems.Create(
                StatusCodes.Status500InternalServerError,
                "an internal error occurred; see the member's log. The request may have been executed");
        }
        else if (problem.Status == StatusCodes.Status403Forbidden
            || (problem.Status == StatusCodes.Status404NotFound && route.AccessLevel == AccessLevel.Operate))
        {
            // A 404 for a command may mean that the election is hidden from the caller.
            LogDenial(context, route, problem.Status, problem.Detail);
        }

        return ResponseWriter.ProblemAsync(context, problem);
    }

    private void LogDenial(HttpContext context, FailoverRoute route, int status, string detail) =>
        api.Logger.NotAdmitted(route.Method, route.Pattern, context.Connection.RemoteIpAddress?.ToString(), status, detail);
}
