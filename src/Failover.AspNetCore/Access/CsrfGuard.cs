using Failover.AspNetCore.Responses;
using Failover.Shared;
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

    /// <summary>Rejects a cross-site request.</summary>
    public static void Check(HttpRequest request)
    {
        if (request.Headers.TryGetValue(FetchSite, out var site) && site != SameOrigin && site != "none")
        {
            throw Reject(FetchSite, $"the {FetchSite} header '{SafeText.Of(site)}' indicates a request from another site");
        }

        // Scripts cannot set Sec-Fetch-Site, and the browser knows the address that it used, which a proxy may change in Host. Browsers
        // send that header only over HTTPS and to localhost.
        if (site != SameOrigin && request.Headers.Origin is { Count: > 0 } origin && !(origin is [{ } only] && IsOwn(only, request.Host)))
        {
            throw Reject(
                "Origin",
                $"the Origin header '{SafeText.Of(origin)}' does not match the Host header '{SafeText.Of(request.Host.Value)}'; behind a " +
                "proxy, use HTTPS or forward the original Host header with its port (nginx: proxy_set_header Host $http_host)");
        }
    }

    // The scheme is not compared, because a proxy that terminates TLS changes it.
    private static bool IsOwn(string origin, HostString host) =>
        Uri.TryCreate(origin, UriKind.Absolute, out var uri)
        && (uri.Scheme == Uri.UriSchemeHttp || uri.Scheme == Uri.UriSchemeHttps)
        && uri.IdnHost.Trim('[', ']').Equals(host.Host.Trim('[', ']'), StringComparison.OrdinalIgnoreCase)
        && uri.Port == (host.Port ?? (uri.Scheme == Uri.UriSchemeHttps ? HttpsPort : HttpPort));

    private static ProblemException Reject(string header, string message) => new(StatusCodes.Status403Forbidden, message, header);
}
