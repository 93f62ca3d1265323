using System.Net;

namespace Failover.Cli.Http;

/// <summary>A server's HTTP response. The location is the target of a redirect.</summary>
internal sealed record ServerResponse(ServerAddress Server, HttpStatusCode Status, Uri? Location, byte[] Body)
{
    /// <summary>The proxy that the request went through, or null. The response may have come from it.</summary>
    public Uri? Proxy { get; } = SystemProxy.Instance.GetProxy(Server.Root);

    /// <summary>Whether the request carried a token.</summary>
    public bool HadToken { get; init; }

    public bool IsDone => Status == HttpStatusCode.OK;

    /// <summary>Whether a retry, at this or another member, may succeed.</summary>
    public bool IsRetryable => Status
        is HttpStatusCode.TooManyRequests
            or HttpStatusCode.InternalServerError
            or HttpStatusCode.BadGateway
            or HttpStatusCode.ServiceUnavailable
            or HttpStatusCode.GatewayTimeout;

    public static ServerResponse Of(ServerAddress server, HttpResponseMessage response, byte[] body) =>
        new(server, response.StatusCode, RedirectOf(response), body)
        {
            HadToken = response.RequestMessage?.Headers.Authorization is not null,
        };

    // Cookie authentication also names its sign-in page in a 401 or 403 response.
    private static Uri? RedirectOf(HttpResponseMessage response) =>
        (int)response.StatusCode is >= 300 and < 400 ? response.Headers.Location : null;
}
