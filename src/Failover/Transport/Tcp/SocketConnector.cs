using System.Net;
using System.Net.Sockets;

namespace Failover.Transport;

/// <summary>Connects a socket to one of several IP addresses. Thread-safe.</summary>
/// <param name="threads">
/// Connects synchronously on one of these, for a socket that will have a reader thread (see <see cref="SocketConnection"/>). Null connects
/// asynchronously.
/// </param>
internal sealed class SocketConnector(ReaderThreads? threads)
{
    /// <summary>Prefers any other error to "connection refused", which may be reported only if every address refuses.</summary>
    public static SocketException? PreferNonRefusal(SocketException? one, SocketException? other) =>
        one is null || (other is not null && one.SocketErrorCode == SocketError.ConnectionRefused) ? other : one;

    /// <summary>Connects to all addresses concurrently, and keeps the first connection that succeeds.</summary>
    public Task<ConnectResult> TryConnectAsync(IPEndPoint[] addresses, CancellationToken cancellationToken) =>
        addresses is [var only] ? TryConnectAsync(only, cancellationToken) : RaceAsync(addresses, cancellationToken);

    private static void Connect(Socket socket, IPEndPoint address, TaskCompletionSource connected, CancellationToken cancellationToken)
    {
        try
        {
            PolledConnect.Run(socket, address, cancellationToken);
        }
        catch (OperationCanceledException)
        {
            connected.SetCanceled(cancellationToken);
            return;
        }
        catch (Exception error)
        {
            connected.SetException(error);
            return;
        }

        connected.SetResult();
    }

    private Task ConnectAsync(Socket socket, IPEndPoint address, CancellationToken cancellationToken)
    {
        var connected = new TaskCompletionSource();
        if (threads is not null && threads.TryRun(ReaderPriority.High, () => Connect(socket, address, connected, cancellationToken)))
        {
            return connected.Task;
        }

        return socket.ConnectAsync(address, cancellationToken).AsTask();
    }

    private async Task<ConnectResult> RaceAsync(IPEndPoint[] addresses, CancellationToken cancellationToken)
    {
        using var won = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        Socket? first = null;
        SocketException? failure = null;
        await foreach (var attempt in Task.WhenEach(addresses.Select(address => TryConnectAsync(address, won.Token))).ConfigureAwait(false))
        {
            if (attempt.IsCanceled)
            {
                continue;
            }

            var (socket, error) = await attempt.ConfigureAwait(false);
            failure = PreferNonRefusal(failure, error);
            if (first is null && socket is not null)
            {
                first = socket;
                await won.CancelAsync().ConfigureAwait(false);
            }
            else
            {
                socket?.Dispose();
            }
        }

        if (first is null)
        {
            cancellationToken.ThrowIfCancellationRequested();
        }

        return new ConnectResult(first, failure);
    }

    private async Task<ConnectResult> TryConnectAsync(IPEndPoint address, CancellationToken cancellationToken)
    {
        var socket = new Socket(address.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
        try
        {
            SocketTuning.Configure(socket);
            SocketTuning.ReportRefusalAtOnce(socket);
            var connecting = ConnectAsync(socket, address, cancellationToken);
            await connecting.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            var error = connecting.Exception?.InnerException as SocketException;
            if (error is null)
            {
                await connecting.ConfigureAwait(false); // Throws if it was cancelled.

                // If nothing listens on a port, a socket that is assigned the same ephemeral port can connect to itself.
                error = Equals(socket.LocalEndPoint, socket.RemoteEndPoint)
                    ? new SocketException((int)SocketError.ConnectionRefused)
                    : null;
            }

            if (error is null)
            {
                return new ConnectResult(socket, null);
            }

            socket.Close(timeout: 0);
            return new ConnectResult(null, error);
        }
        catch
        {
            socket.Close(timeout: 0);
            throw;
        }
    }
}
