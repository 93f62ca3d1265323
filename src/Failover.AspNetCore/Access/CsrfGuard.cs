using Microsoft.AspNetCore.Http;

namespace Failover.AspNetCore.Access;

/// <summary>
/// Protects against cross-site request forgery. The JSON content type of commands already forces a CORS preflight; this check also holds if
/// the application's CORS policy is too permissive.
/// </summary>
internal static class CsrfGuard
{
    private const string FetchSite = "Sec-Fetch-Site";
    private const string SameOrigin = "same-origin";

    private const int HttpPort = 80;
    private const int HttpsPort = 443;

    /// <summary>Returns why a request counts as cross-site, or null if it does not.</summary>
    public static Violation? FindViolation(HttpRequest request)
    {
        if (request.Headers.TryGetValue(FetchSite, out var site) && site != SameOrigin && site != "none")
        {
            return new Violation(FetchSite, $"the {FetchSite} header '{Show(site)}' indicates a request from another site");
        }

        // Scripts cannot set Sec-Fetch-Site, and the browser knows the address that it used, which a proxy may change in Host. Browsers
        // send that header only over HTTPS and to localhost.
        if (site != SameOrigin && request.Headers.Origin is { Count: > 0 } origin && !(origin is [{ } only] && IsOwn(only, request.Host)))
        {
            return new Violation(
                "Origin",
                $"the Origin header '{Show(origin)}' does not match the Host header '{Show(request.Host.Value)}'; behind a " +
                "proxy, use HTTPS or forward the original Host header with its port (nginx: proxy_set_header Host $http_host)");
        }

        return null;
    }

    // Qualified, because the CLI also compiles this file, and imports that namespace globally.
    private static string Show(string? header) => Shared.SafeText.Of(header);

    // The scheme is not compared, because a proxy that terminates TLS changes it.
    private static bool IsOwn(string origin, HostString host) =>
        Uri.TryCreate(origin, UriKind.Absolute, out var uri)
        && (uri.Scheme == Uri.UriSchemeHttp || uri.Scheme == Uri.UriSchemeHttps)
        && uri.IdnHost.Trim('[', ']').Equals(host.Host.Trim('[', ']'), StringComparison.OrdinalIgnoreCase)
        && uri.Port == (host.Port ?? (uri.Scheme == Uri.UriSchemeHttps ? HttpsPort : HttpPort));

    /// <summary>The header that reveals a cross-site request, and the explanation for its sender.</summary>
    internal sealed record Violation(string Header, string Message);
}
