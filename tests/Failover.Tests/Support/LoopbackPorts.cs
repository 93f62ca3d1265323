using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;

namespace Failover.Tests;

internal static class LoopbackPorts
{
    private static readonly ConcurrentBag<Socket> Reserved = [];

    /// <summary>Returns an address without a listener, which stays reserved for the lifetime of this process.</summary>
    public static IPEndPoint Reserve()
    {
        // .NET binds with options that let a listener bind to the same port.
        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
        socket.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        Reserved.Add(socket);
        return (IPEndPoint)socket.LocalEndPoint!;
    }
}
