using System.Net;

namespace Failover.Cli.Http;

/// <summary>A server's HTTP response.</summary>
/// <param name="Server">The member's address.</param>
/// <param name="Status">The status code.</param>
/// <param name="Location">The redirect target, or null.</param>
/// <param name="Body">The body.</param>
internal sealed record ServerResponse(ServerAddress Server, HttpStatusCode Status, Uri? Location, byte[] Body)
{
    /// <summary>The proxy that the request went through, or null. The response may have come from it.</summary>
    public Uri? Proxy { get; } = OutsideProxy.OfSystem.GetProxy(Server.Root);

    /// <summary>Whether the request carried a token.</summary>
    public bool HadToken { get; init; }

    public bool IsDone => Status == HttpStatusCode.OK;

    /// <summary>Whether a retry, at this or another member, may succeed.</summary>
    public bool IsUndecided => IsWithoutEffect
        || Status is HttpStatusCode.InternalServerError or HttpStatusCode.BadGateway or HttpStatusCode.GatewayTimeout;

    /// <summary>Whether the status guarantees that the request had no effect.</summary>
    public bool IsWithoutEffect => Status is HttpStatusCode.ServiceUnavailable or HttpStatusCode.TooManyRequests;

    public static ServerResponse Of(ServerAddress server, HttpResponseMessage response, byte[] body) =>
        new(server, response.StatusCode, response.Headers.Location, body)
        {
            HadToken = response.RequestMessage?.Headers.Authorization is not null,
        };
}
