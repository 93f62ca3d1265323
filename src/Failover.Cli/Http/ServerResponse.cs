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
    public bool IsRetryable => HadNoEffect
        || Status is HttpStatusCode.InternalServerError or HttpStatusCode.BadGateway or HttpStatusCode.GatewayTimeout;

    /// <summary>Whether the status guarantees that the request had no effect.</summary>
    public bool HadNoEffect => Status is HttpStatusCode.ServiceUnavailable or HttpStatusCode.TooManyRequests;

    public static ServerResponse Of(ServerAddress server, HttpResponseMessage response, byte[] body) =>
        new(server, response.StatusCode, RedirectOf(response), body)
        {
            HadToken = response.RequestMessage?.Headers.Authorization is not null,
        };

    // Cookie authentication also names its sign-in page in a 401 or 403 response.
    private static Uri? RedirectOf(HttpResponseMessage response) =>
        (int)response.StatusCode is >= 300 and < 400 ? response.Headers.Location : null;
}
