using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;

namespace Failover.Testing;

/// <summary>Reserves a loopback port for a process that is started later. The reservation lasts until disposal.</summary>
/// <remarks>
/// <para>Until something listens on the port, connections are refused, as they are for a member that is not running.</para>
/// <para>On Linux, a bound socket that does not listen keeps the system from assigning the port to anyone else. Windows and macOS would not
/// let the member bind such a port, so there the port is free when it is chosen, and is reserved only against other instances of this class
/// in this process.</para>
/// </remarks>
public sealed class ReservedPort : IDisposable
{
    private static readonly bool CanHoldPorts = OperatingSystem.IsLinux() && CanBindTwice();
    private static readonly ConcurrentDictionary<int, ReservedPort> Reserved = new();

    private readonly Socket _socket;

    /// <summary>Reserves a port that the operating system chooses.</summary>
    public ReservedPort()
        : this(CanHoldPorts)
    {
    }

    /// <summary>Reserves a port, and keeps it bound if <paramref name="hold"/> is true.</summary>
    /// <remarks>
    /// <c>SO_REUSEPORT</c> or a wildcard address is no way to hold a port on macOS. It drops a SYN to a bound socket that is not listening,
    /// so a crash would never be confirmed.
    /// </remarks>
    internal ReservedPort(bool hold)
    {
        while (true)
        {
            _socket = Bind(0);
            Number = PortOf(_socket);
            if (Reserved.TryAdd(Number, this))
            {
                break;
            }

            _socket.Dispose();
        }

        if (!hold)
        {
            _socket.Dispose();
        }
    }

    /// <summary>The port number.</summary>
    public int Number { get; }

    /// <summary>Releases the port.</summary>
    public void Dispose()
    {
        Reserved.TryRemove(KeyValuePair.Create(Number, this));
        _socket.Dispose();
    }

    /// <summary>Tests the rule instead of assuming it, because systems that only emulate Linux may not share it.</summary>
    private static bool CanBindTwice()
    {
        using var first = Bind(0);
        try
        {
            using var second = Bind(PortOf(first));
            return true;
        }
        catch (SocketException error) when (error.SocketErrorCode == SocketError.AddressAlreadyInUse)
        {
            return false;
        }
    }

    private static int PortOf(Socket socket) => ((IPEndPoint)socket.LocalEndPoint!).Port;

    private static Socket Bind(int port)
    {
        var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        try
        {
            socket.Bind(new IPEndPoint(IPAddress.Loopback, port));
            return socket;
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }
}
