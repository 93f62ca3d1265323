using System.Net.Sockets;
using System.Security.Authentication;

namespace Failover.Cli.Http;

/// <summary>Classifies and explains a request that ended without an HTTP response.</summary>
internal static class ConnectionFailure
{
    private const string PortAdvice = "--server needs the HTTP port of a member (such as 8080), not its cluster port (such as 7101)";

    /// <summary>Docker's proxy accepts connections to a published port, and closes them until the container listens.</summary>
    private const string ProxyAdvice = "If the port is forwarded, as by Docker, the member may still be starting or may have stopped";

    /// <summary>Returns the failed attempt that corresponds to the exception.</summary>
    public static Attempt ToAttempt(ServerAddress server, Exception error) => KindOf(error) switch
    {
        HttpRequestError.ConnectionError or HttpRequestError.NameResolutionError or HttpRequestError.SecureConnectionError
            or HttpRequestError.ProxyTunnelError => Attempt.NotReached(server, Describe(server, error)),
        _ => Attempt.Lost(server, Describe(server, error)) with { IsWithoutHttp = true },
    };

    /// <summary>Returns the cause, with a fix if one is known.</summary>
    public static string Describe(ServerAddress server, Exception error)
    {
        var text = ResponseReader.Describe(error);
        var isHttps = server.Root.Scheme == "https";
        return KindOf(error) switch
        {
            HttpRequestError.SecureConnectionError when text.Contains("frame size", StringComparison.OrdinalIgnoreCase) =>
                $"this port uses http, not https: use {With(server, "http")}",
            HttpRequestError.SecureConnectionError when error.InnerException is not AuthenticationException =>
                $"the connection was closed during the TLS handshake. {ProxyAdvice}. Otherwise, {PortAdvice}",
            HttpRequestError.SecureConnectionError => $"the TLS handshake failed: {error.GetBaseException().Message}",
            HttpRequestError.InvalidResponse when !isHttps =>
                $"the response is not HTTP. If this port uses https, use {With(server, "https")}",
            HttpRequestError.InvalidResponse => $"the response is not HTTP. {PortAdvice}",
            HttpRequestError.ResponseEnded or HttpRequestError.Unknown when IsClosed(error) =>
                $"the connection was closed without an HTTP response. {ProxyAdvice}. Otherwise, {PortAdvice}. " +
                (isHttps ? "If it requires a client certificate, add --cert" : $"If it uses https, use {With(server, "https")}"),
            _ => text,
        };
    }

    private static HttpRequestError? KindOf(Exception error) => (error as HttpRequestException)?.HttpRequestError;

    private static bool IsClosed(Exception error) => error.InnerException is IOException or SocketException;

    private static string With(ServerAddress server, string scheme) => $"{scheme}{server.ToString()[server.Root.Scheme.Length..]}";
}
