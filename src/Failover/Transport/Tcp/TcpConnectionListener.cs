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
            catch (SocketException exception) when (exception.SocketErrorCode
                is SocketError.ConnectionReset or SocketError.ConnectionAborted)
            {
                continue; // The peer disconnected before the accept; the listener is still healthy.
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
