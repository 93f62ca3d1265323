using System.Net.Sockets;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Connections.Features;

namespace Failover.Transport;

/// <summary>A TCP connection.</summary>
/// <remarks>Kestrel's equivalent is not used, because a worker should not have to depend on the ASP.NET Core framework.</remarks>
internal sealed class SocketConnection : PumpedConnection, IConnectionSocketFeature
{
    /// <summary>Large enough for a whole small message.</summary>
    private const int MinReceiveBytes = 2_048;

    private readonly Socket _socket;

    public SocketConnection(Socket socket, TimeProvider timeProvider)
        : base(socket.LocalEndPoint, socket.RemoteEndPoint, MinReceiveBytes, timeProvider)
    {
        _socket = socket;
        Features.Set<IConnectionSocketFeature>(this);
        Start();
    }

    Socket IConnectionSocketFeature.Socket => _socket;

    protected override ValueTask<int> ReceiveAsync(Memory<byte> buffer) => _socket.ReceiveAsync(buffer, SocketFlags.None);

    protected override async ValueTask SendAsync(ReadOnlyMemory<byte> bytes)
    {
        while (bytes.Length > 0)
        {
            bytes = bytes[await _socket.SendAsync(bytes, SocketFlags.None).ConfigureAwait(false)..];
        }
    }

    protected override ValueTask EndAsync()
    {
        _socket.Shutdown(SocketShutdown.Send);
        return ValueTask.CompletedTask;
    }

    protected override void Reset(ConnectionAbortedException reason) => _socket.Close(timeout: 0);

    protected override ValueTask CloseAsync()
    {
        _socket.Dispose();
        return ValueTask.CompletedTask;
    }
}
