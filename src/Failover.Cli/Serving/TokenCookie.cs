using Microsoft.AspNetCore.Http;
using CookieHeaderValue = Microsoft.Net.Http.Headers.CookieHeaderValue;

namespace Failover.Cli.Serving;

/// <summary>The cookie in which a browser keeps the user's token.</summary>
internal static class TokenCookie
{
    private const string Name = "failover-token";

    /// <summary>A browser also sends the cookies of other clusters on the same host, after the one with the longest path.</summary>
    public static string? Read(HttpRequest request) => CookieHeaderValue.TryParseList(request.Headers.Cookie!, out var cookies)
        ? cookies.Where(cookie => cookie.Name == Name).Select(cookie => Uri.UnescapeDataString(cookie.Value.AsSpan())).FirstOrDefault()
        : null;

    /// <summary>
    /// Sets the cookie without a path. The browser then limits it to the request's directory, which hides it from the other applications
    /// behind a proxy.
    /// </summary>
    public static void Set(HttpContext context, string token) => context.Response.Cookies.Append(Name, token, OptionsFor(context.Request));

    /// <summary>Deletes the cookie of the request's directory.</summary>
    public static void Delete(HttpContext context) => context.Response.Cookies.Delete(Name, OptionsFor(context.Request));

    // Lax lets a link from another site open the dashboard. That is safe, because a GET changes nothing and CsrfGuard protects the commands
    // and the sign-out. The origin reveals a proxy that terminates TLS.
    private static CookieOptions OptionsFor(HttpRequest request) => new()
    {
        HttpOnly = true,
        SameSite = SameSiteMode.Lax,
        Path = null,
        Secure = request.IsHttps || request.Headers.Origin.ToString().StartsWith("https:", StringComparison.Ordinal),
    };
}
