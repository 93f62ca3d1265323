using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Routing;

namespace Failover.Cli.Serving;

/// <summary>The page on which users enter their token to open the dashboard.</summary>
internal static class SignInPage
{
    public const string Name = "sign-in";

    private const string Address = $"{DashboardPath.Prefix}/{Name}";
    private const string Field = "token";
    private const int MaxFormBytes = 4_096;

    private const string Form = """
        <!doctype html>
        <html lang="en">
        <meta charset="utf-8">
        <meta name="viewport" content="width=device-width, initial-scale=1">
        <meta name="color-scheme" content="light dark">
        <title>Sign in to Failover</title>
        <style>
          body { font: 1rem/1.5 system-ui, sans-serif; display: grid; place-content: center; min-height: 90vh; margin: 1rem }
          form { display: grid; gap: 1rem; width: min(22rem, 90vw) }
          h1, p { margin: 0 }
          input, button { font: inherit; padding: .5rem; width: 100%; box-sizing: border-box }
        </style>
        <form method="post">
          <h1>Failover</h1>
          <p role="status">MESSAGE</p>
          <label>Token <input name="token" type="password" autocomplete="current-password" required autofocus></label>
          <button>Sign in</button>
        </form>
        </html>
        """;

    public static void Map(IEndpointRouteBuilder endpoints, TokenRegistry users)
    {
        // The page is inside the dashboard, because a proxy may publish nothing else.
        endpoints.MapGet(Address, context => ShowAsync(context, StatusCodes.Status200OK, "Enter your token to open the dashboard."));
        endpoints.MapPost(Address, context => SignInAsync(context, users));
    }

    private static async Task SignInAsync(HttpContext context, TokenRegistry users)
    {
        if (context.Features.Get<IHttpMaxRequestBodySizeFeature>() is { IsReadOnly: false } size)
        {
            size.MaxRequestBodySize = MaxFormBytes;
        }

        var token = context.Request.HasFormContentType
            ? (await context.Request.ReadFormAsync(context.RequestAborted))[Field].ToString().Trim()
            : "";
        if (users.Find(token) is null)
        {
            await ShowAsync(context, StatusCodes.Status401Unauthorized, "The token is not valid.");
            return;
        }

        // The cookie applies to the request's directory. After a trailing slash or with other capitalization, it would be a second cookie,
        // which the next sign-in would not replace. The browser must therefore post the form again, to the exact address.
        var path = context.Request.Path;
        if (path.Value != Address)
        {
            context.Response.StatusCode = StatusCodes.Status307TemporaryRedirect;
            context.Response.Headers.Location = DashboardPath.LinkFrom(path, Name);
            return;
        }

        TokenCookie.Set(context, token);
        context.Response.StatusCode = StatusCodes.Status303SeeOther;
        context.Response.Headers.Location = DashboardPath.LinkFrom(path);
    }

    private static Task ShowAsync(HttpContext context, int status, string message)
    {
        context.Response.StatusCode = status;
        context.Response.ContentType = "text/html; charset=utf-8";
        context.Response.Headers.CacheControl = "no-store";
        context.Response.Headers.ContentSecurityPolicy =
            "default-src 'none'; style-src 'unsafe-inline'; form-action 'self'; base-uri 'none'; frame-ancestors 'none'";
        return context.Response.WriteAsync(Form.Replace("MESSAGE", message, StringComparison.Ordinal), context.RequestAborted);
    }
}
