using System.Net.Sockets;
using System.Security.Cryptography.X509Certificates;

namespace TaskDispatch.Cluster;

/// <summary>Connects HTTP clients to members, which may die at any moment.</summary>
public static class MemberConnection
{
    /// <summary>Creates a handler that reports every connection failure as an <see cref="HttpRequestException"/>.</summary>
    /// <remarks>
    /// In .NET 11, HttpClient reads the remote address of a new connection and leaks a <see cref="SocketException"/> if the peer has
    /// already reset it. This handler reads the address first, so that it is cached.
    /// </remarks>
    /// <param name="connect">A custom way to connect, or null for a plain TCP connection.</param>
    public static SocketsHttpHandler CreateHandler(
        Func<SocketsHttpConnectionContext, CancellationToken, ValueTask<Socket>>? connect = null) =>
        new()
        {
            // Do not download from URLs in a member's certificate. Windows is exempt because it needs downloads for its system CAs.
            SslOptions =
            {
                CertificateChainPolicy = OperatingSystem.IsWindows() ? null : new X509ChainPolicy
                {
                    RevocationMode = X509RevocationMode.NoCheck,
                    DisableCertificateDownloads = true,
                },
            },
            ConnectCallback = async (context, cancellationToken) =>
            {
                var socket = await (connect ?? ConnectAsync)(context, cancellationToken);
                try
                {
                    _ = socket.RemoteEndPoint;
                    return new NetworkStream(socket, ownsSocket: true);
                }
                catch
                {
                    socket.Dispose();
                    throw;
                }
            },
        };

    private static async ValueTask<Socket> ConnectAsync(SocketsHttpConnectionContext context, CancellationToken cancellationToken)
    {
        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        try
        {
            await socket.ConnectAsync(context.DnsEndPoint, cancellationToken);
            return socket;
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }
}
