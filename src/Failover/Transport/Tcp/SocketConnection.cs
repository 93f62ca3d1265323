using System.Net.Sockets;

namespace Failover.Transport;

/// <summary>A TCP connection.</summary>
internal sealed class SocketConnection : Connection
{
    public SocketConnection(Socket socket)
        : base(socket.LocalEndPoint, socket.RemoteEndPoint)
    {
        Socket = socket;
        StartReceiving();
    }

    public override Socket Socket { get; }

    protected override ValueTask<int> ReceiveAsync(Memory<byte> buffer) => Socket.ReceiveAsync(buffer);

    protected override async ValueTask SendAsync(ReadOnlyMemory<byte> bytes, CancellationToken cancellationToken)
    {
        while (bytes.Length > 0)
        {
            bytes = bytes[await Socket.SendAsync(bytes, cancellationToken).ConfigureAwait(false)..];
        }
    }

    protected override void ShutdownOutput()
    {
        try
        {
            Socket.Shutdown(SocketShutdown.Send);
        }
        catch (Exception exception) when (exception is SocketException or ObjectDisposedException)
        {
            // The connection is already closed.
        }
    }

    protected override void CloseTransport(string? abortReason)
    {
        if (abortReason is null)
        {
            Socket.Dispose();
        }
        else
        {
            Socket.Close(timeout: 0);
        }
    }
}
