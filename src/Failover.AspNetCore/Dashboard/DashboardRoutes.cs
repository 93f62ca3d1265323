using Failover.AspNetCore.Access;
using Failover.AspNetCore.Routing;
using Microsoft.AspNetCore.Http;

namespace Failover.AspNetCore.Dashboard;

/// <summary>
/// Serves the embedded files to callers that satisfy the view policy. Pages may only load same-origin resources and call the management
/// API: inline scripts and styles, framing and other hosts are blocked.
/// </summary>
internal static class DashboardRoutes
{
    /// <summary>The content security policy for pages.</summary>
    public const string ContentSecurityPolicy =
        "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; font-src 'self'; connect-src 'self'; " +
        "base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

    private const string Root = "/";

    /// <summary>Returns one route per file, plus the prefix itself for the index page.</summary>
    public static IEnumerable<FailoverRoute> All(IReadOnlyList<DashboardFile> files) => files.SelectMany(file =>
        file.Path == DashboardFiles.Index ? [Of("/" + file.Path, file), Of(Root, file)] : new[] { Of("/" + file.Path, file) });

    private static FailoverRoute Of(string pattern, DashboardFile file) => new()
    {
        Method = HttpMethods.Get,
        AllowsHead = true,
        Pattern = pattern,
        AccessLevel = AccessLevel.View,
        Id = pattern,
        Summary = "A file of the dashboard.",
        IsPage = true,
        Handle = (context, _) => pattern == Root && !context.Request.Path.Value!.EndsWith('/')
            ? RedirectAsync(context)
            : SendAsync(context, file),
    };

    // Without a trailing slash, the page's relative URLs would resolve outside the prefix. The redirect is relative because a proxy may
    // have stripped the start of the path, and temporary because browsers may cache a permanent one beyond the life of a deployment.
    private static Task RedirectAsync(HttpContext context)
    {
        var path = context.Request.PathBase.Add(context.Request.Path).ToUriComponent();
        context.Response.StatusCode = StatusCodes.Status307TemporaryRedirect;
        context.Response.Headers.CacheControl = "no-store";
        context.Response.Headers.Location = $"./{path[(path.LastIndexOf('/') + 1)..]}{Root}{context.Request.QueryString.ToUriComponent()}";
        return Task.CompletedTask;
    }

    private static async Task SendAsync(HttpContext context, DashboardFile file)
    {
        var headers = context.Response.Headers;
        headers.ContentSecurityPolicy = ContentSecurityPolicy;
        headers["Referrer-Policy"] = "no-referrer";
        headers["Cross-Origin-Opener-Policy"] = "same-origin";
        headers["Cross-Origin-Resource-Policy"] = "same-origin";

        // Cached but always revalidated, because a later version serves different files under the same names.
        headers.CacheControl = "no-cache";
        headers.ETag = file.Tag;
        if (context.Request.Headers.IfNoneMatch.Contains(file.Tag))
        {
            context.Response.StatusCode = StatusCodes.Status304NotModified;
            return;
        }

        context.Response.ContentType = file.ContentType;
        context.Response.ContentLength = file.Content.Length;
        if (!HttpMethods.IsHead(context.Request.Method))
        {
            await context.Response.Body.WriteAsync(file.Content, context.RequestAborted);
        }
    }
}
