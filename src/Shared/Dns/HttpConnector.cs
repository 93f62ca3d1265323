using System.Net;
using System.Net.Sockets;

namespace Failover.Shared;

/// <summary>Opens the connections of a <see cref="SocketsHttpHandler"/>, whose own lookups would block the thread pool.</summary>
internal sealed class HttpConnector(HostResolver resolver)
{
    public static HttpConnector Default { get; } = new(HostResolver.Default);

    /// <summary>A <see cref="SocketsHttpHandler.ConnectCallback"/> that tries the host's addresses in order, as the handler does.</summary>
    public async ValueTask<Stream> ConnectAsync(SocketsHttpConnectionContext context, CancellationToken cancellationToken)
    {
        var server = context.DnsEndPoint;
        var addresses = await resolver.LookUpAsync(server).IgnoreLateFailure().WaitAsync(cancellationToken).ConfigureAwait(false);
        SocketException? failure = null;
        foreach (var address in addresses)
        {
            try
            {
                return await OpenAsync(new IPEndPoint(address, server.Port), cancellationToken).ConfigureAwait(false);
            }
            catch (SocketException error)
            {
                failure = error;
            }
        }

        throw failure ?? new SocketException((int)SocketError.HostNotFound);
    }

    private static async Task<Stream> OpenAsync(IPEndPoint address, CancellationToken cancellationToken)
    {
        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
        try
        {
            socket.NoDelay = true;
            await socket.ConnectAsync(address, cancellationToken).ConfigureAwait(false);
            return new NetworkStream(socket, ownsSocket: true);
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }
}
