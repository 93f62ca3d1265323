using System.Net;
using System.Net.Sockets;

namespace Failover.Transport;

/// <summary>A listening TCP socket.</summary>
internal sealed class TcpConnectionListener(Socket socket, ReaderThreads readers) : IConnectionListener
{
    private volatile bool _closed;

    public EndPoint EndPoint { get; } = socket.LocalEndPoint!;

    /// <exception cref="SocketException">The operating system could not accept a connection.</exception>
    public async ValueTask<Connection?> AcceptAsync(CancellationToken cancellationToken = default)
    {
        while (true)
        {
            Socket accepted;
            try
            {
                accepted = await socket.AcceptAsync(cancellationToken).ConfigureAwait(false);
            }
            catch (Exception) when (_closed)
            {
                return null;
            }
            catch (SocketException exception) when (AffectsOneConnection(exception.SocketErrorCode))
            {
                continue;
            }

            if (TryTake(accepted) is { } connection)
            {
                return connection;
            }
        }
    }

    public ValueTask DisposeAsync()
    {
        _closed = true;
        socket.Dispose();
        return ValueTask.CompletedTask;
    }

    /// <summary>Whether an error of an accept means that a connection broke while it waited, and that the listener is healthy.</summary>
    /// <remarks>Other errors are not retried, because a socket that no longer listens makes the other members confirm a crash.</remarks>
    private static bool AffectsOneConnection(SocketError error) => error switch
    {
        SocketError.ConnectionReset or SocketError.ConnectionAborted or SocketError.NotConnected => true,
        SocketError.NetworkReset or SocketError.TimedOut => true,
        SocketError.NetworkUnreachable or SocketError.HostUnreachable or SocketError.HostDown => true,

        // Linux reports these for the new connection (see accept(2)). Elsewhere they concern the listener, and would repeat forever.
        SocketError.NetworkDown or SocketError.ProtocolOption or SocketError.OperationNotSupported => OperatingSystem.IsLinux(),
        _ => false,
    };

    /// <summary>Returns null if the connection has already closed.</summary>
    private SocketConnection? TryTake(Socket accepted)
    {
        try
        {
            SocketTuning.Configure(accepted);

            // A thread in a blocking read could not leave a connection that turns out not to need it.
            var priority = SocketConnection.PollsBeforeReading ? ReaderPriority.Undecided : ReaderPriority.None;
            return new SocketConnection(accepted, readers, priority);
        }
        catch (SocketException)
        {
            accepted.Dispose();
            return null;
        }
    }
}
