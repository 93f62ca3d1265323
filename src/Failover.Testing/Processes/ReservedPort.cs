using System.Net;
using System.Net.Sockets;

namespace Failover.Testing;

/// <summary>Reserves a loopback port for a process that is started later. The reservation lasts until disposal.</summary>
/// <remarks>
/// The socket is bound but does not listen. .NET binds it in a way that allows one other socket to bind to the same port and listen. Until
/// then connections are refused, as they are for a member that is not running.
/// </remarks>
public sealed class ReservedPort : IDisposable
{
    private readonly Socket _socket = new(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);

    /// <summary>Reserves a port that the operating system chooses.</summary>
    public ReservedPort() => _socket.Bind(new IPEndPoint(IPAddress.Loopback, 0));

    /// <summary>The port number.</summary>
    public int Number => ((IPEndPoint)_socket.LocalEndPoint!).Port;

    /// <summary>Releases the port.</summary>
    public void Dispose() => _socket.Dispose();
}
