using Failover.Shared;
using Microsoft.Extensions.Http;

namespace Failover.AspNetCore.Clients;

/// <summary>
/// Prepares and hides the primary handler of a routed client. A gRPC channel that finds a <see cref="SocketsHttpHandler"/> in the chain
/// takes over its connections, and opens all of them to the channel's own address, whatever the URI of a request.
/// </summary>
internal sealed class PrimaryHandlerFilter : IHttpMessageHandlerBuilderFilter
{
    public Action<HttpMessageHandlerBuilder> Configure(Action<HttpMessageHandlerBuilder> next) => pipeline =>
    {
        next(pipeline);
        if (pipeline.AdditionalHandlers.Any(handler => handler is LeaderRoutingHandler))
        {
            MoveLookupsOffThreadPool(pipeline.PrimaryHandler);
            pipeline.PrimaryHandler = new OpaqueHandler(pipeline.PrimaryHandler);
        }
    };

    /// <summary>While DNS hangs, the name of each leader would otherwise block a pool thread of this member.</summary>
    private static void MoveLookupsOffThreadPool(HttpMessageHandler primary)
    {
        if (primary is not SocketsHttpHandler { ConnectCallback: null } handler)
        {
            return;
        }

        try
        {
            handler.ConnectCallback = HttpConnector.Default.ConnectAsync;
        }
        catch (InvalidOperationException)
        {
            // The application shares this handler with a client that has already used it, so it can no longer be changed.
        }
    }

    private sealed class OpaqueHandler(HttpMessageHandler primary) : HttpMessageHandler
    {
        private readonly HttpMessageInvoker _invoker = new(primary);

        protected override Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken) =>
            _invoker.SendAsync(request, cancellationToken);

        protected override void Dispose(bool disposing)
        {
            if (disposing)
            {
                _invoker.Dispose();
            }

            base.Dispose(disposing);
        }
    }
}
