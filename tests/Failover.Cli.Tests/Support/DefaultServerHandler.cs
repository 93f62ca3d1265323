using Failover.Cli.Http;

namespace Failover.Cli.Tests.Support;

/// <summary>Keeps tests away from the real <c>localhost:8080</c>: requests for it go to a fake member, or are refused.</summary>
internal sealed class DefaultServerHandler(HttpMessageHandler inner, FakeMember? member) : DelegatingHandler(inner)
{
    protected override Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
    {
        if (request.RequestUri!.GetLeftPart(UriPartial.Authority) == ServerAddress.DefaultUrl)
        {
            request.RequestUri = member is null
                ? throw new HttpRequestException(HttpRequestError.ConnectionError, "Connection refused")
                : new Uri(member.Url + request.RequestUri.PathAndQuery);
        }

        return base.SendAsync(request, cancellationToken);
    }
}
