using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;

namespace Failover.Tests;

/// <summary>Addresses on loopback.</summary>
internal static class LoopbackPorts
{
    private static readonly ConcurrentBag<Socket> Reserved = [];

    /// <summary>Returns an address that nothing listens on, and that nobody else is given while this process lives.</summary>
    public static IPEndPoint Reserve()
    {
        // .NET binds in such a way that a listener may bind beside it.
        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
        socket.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        Reserved.Add(socket);
        return (IPEndPoint)socket.LocalEndPoint!;
    }
}
