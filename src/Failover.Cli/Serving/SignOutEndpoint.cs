using System.Text.Json.Nodes;
using Failover.AspNetCore.Access;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;

namespace Failover.Cli.Serving;

/// <summary>Deletes the cookies that <see cref="SignInPage"/> has set, even if their token is no longer valid.</summary>
internal static class SignOutEndpoint
{
    /// <summary>The page's path in the browser. A cookie can be deleted only by its path, and a proxy hides that from the member.</summary>
    private const string PathHeader = "Failover-Page-Path";

    /// <summary>Limits the response, which has a header for each directory of the path.</summary>
    private const int MaxPathLength = 256;

    public static void Map(IEndpointRouteBuilder endpoints) => endpoints.MapPost($"{DashboardPath.Prefix}/sign-out", SignOutAsync);

    private static Task SignOutAsync(HttpContext context)
    {
        if (CsrfGuard.FindViolation(context.Request) is { } violation)
        {
            return RejectAsync(context, StatusCodes.Status403Forbidden, violation.Message);
        }

        var page = context.Request.Headers[PathHeader].ToString();
        if (!IsCookiePath(page))
        {
            return RejectAsync(
                context,
                StatusCodes.Status400BadRequest,
                $"the {PathHeader} header must be the dashboard's path, with at most {MaxPathLength} ASCII characters and no semicolon");
        }

        // This still works if a proxy rewrites the explicit paths of cookies.
        TokenCookie.Delete(context, path: null);

        // The cookie of any directory above the dashboard would take over.
        for (var slash = 0; slash >= 0; slash = page.IndexOf('/', slash + 1))
        {
            TokenCookie.Delete(context, slash == 0 ? "/" : page[..slash]);
        }

        context.Response.StatusCode = StatusCodes.Status204NoContent;
        return Task.CompletedTask;
    }

    private static bool IsCookiePath(string path) =>
        path.StartsWith('/')
        && path.Length <= MaxPathLength
        && PlainText.IsVisibleAscii(path)
        && !path.Contains(';', StringComparison.Ordinal);

    private static Task RejectAsync(HttpContext context, int status, string detail)
    {
        context.Response.StatusCode = status;
        context.Response.ContentType = "application/problem+json";
        var problem = new JsonObject { ["status"] = status, ["detail"] = detail };
        return context.Response.WriteAsync(problem.ToJsonString(), context.RequestAborted);
    }
}
