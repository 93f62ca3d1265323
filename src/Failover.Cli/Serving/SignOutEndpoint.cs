using System.Text.Json.Nodes;
using Failover.AspNetCore.Access;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;

namespace Failover.Cli.Serving;

/// <summary>Deletes the cookie that <see cref="SignInPage"/> has set, even if its token is no longer valid.</summary>
internal static class SignOutEndpoint
{
    public static void Map(IEndpointRouteBuilder endpoints) => endpoints.MapPost($"{DashboardPath.Prefix}/sign-out", SignOutAsync);

    private static Task SignOutAsync(HttpContext context)
    {
        if (CsrfGuard.FindViolation(context.Request) is { } violation)
        {
            return RejectAsync(context, violation.Message);
        }

        TokenCookie.Delete(context);
        context.Response.StatusCode = StatusCodes.Status204NoContent;
        return Task.CompletedTask;
    }

    private static Task RejectAsync(HttpContext context, string detail)
    {
        context.Response.StatusCode = StatusCodes.Status403Forbidden;
        context.Response.ContentType = "application/problem+json";
        var problem = new JsonObject { ["status"] = StatusCodes.Status403Forbidden, ["detail"] = detail };
        return context.Response.WriteAsync(problem.ToJsonString(), context.RequestAborted);
    }
}
