using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using Failover.Testing;

namespace TaskDispatch.Cluster;

/// <summary>
/// A TCP proxy in front of one member that applies the links' faults. It refuses connections only while the member's process is not
/// running. A cut link is silent instead, because a refused connection confirms a crash (safety rule 6).
/// </summary>
/// <remarks>Thread-safe. A member's connection to itself also has a link, which is never cut.</remarks>
public sealed class LinkProxy : IDisposable
{
    private const int Backlog = 512;

    private static readonly TimeSpan BindTimeout = TimeSpan.FromSeconds(10);

    private readonly ReservedPort _port = new();
    private readonly ConcurrentDictionary<ProxiedConnection, byte> _connections = new();
    private readonly Lock _lock = new();
    private readonly string _member;
    private readonly IPEndPoint _target;
    private readonly LinkTable _links;
    private Socket? _listener;
    private int _generation;

    /// <param name="member">The member behind the proxy.</param>
    /// <param name="target">The loopback port on which that member listens.</param>
    /// <param name="links">The links whose faults the proxy applies.</param>
    public LinkProxy(string member, int target, LinkTable links)
    {
        _member = member;
        _target = new IPEndPoint(IPAddress.Loopback, target);
        _links = links;
    }

    /// <summary>The loopback port to which the other members connect.</summary>
    public int Port => _port.Number;

    /// <summary>Starts listening. Called when the member's process starts.</summary>
    /// <returns>A generation number to pass to <see cref="Close(int)"/>.</returns>
    public int Open()
    {
        lock (_lock)
        {
            _listener?.Dispose();
            _listener = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
            Bind(_listener);
            _listener.Listen(Backlog);
            _ = AcceptAsync(_listener);
            return ++_generation;
        }
    }

    /// <summary>
    /// Stops listening and drops all connections. Called when the process has exited. Does nothing if the proxy was reopened since.
    /// </summary>
    public void Close(int generation)
    {
        lock (_lock)
        {
            if (generation != _generation)
            {
                return;
            }

            _listener?.Dispose();
            _listener = null;
        }

        foreach (var connection in _connections.Keys)
        {
            connection.Abort();
        }
    }

    public void Dispose()
    {
        Close(_generation);
        _port.Dispose();
    }

    /// <summary>
    /// Waits briefly if the port is in use. On Unix, a process that another thread is starting keeps the previous listener open between
    /// its fork and its exec.
    /// </summary>
    private void Bind(Socket listener)
    {
        var started = TimeProvider.System.GetTimestamp();
        var backoff = new SpinWait();
        while (true)
        {
            try
            {
                listener.Bind(new IPEndPoint(IPAddress.Loopback, Port));
                return;
            }
            catch (SocketException error) when (
                error.SocketErrorCode == SocketError.AddressAlreadyInUse && TimeProvider.System.GetElapsedTime(started) < BindTimeout)
            {
                backoff.SpinOnce();
            }
        }
    }

    private async Task AcceptAsync(Socket listener)
    {
        while (true)
        {
            try
            {
                _ = ServeAsync(new ProxiedConnection(await listener.AcceptAsync(), _member, _target, _links), listener);
            }
            catch (SocketException error) when (error.SocketErrorCode
                is SocketError.ConnectionReset or SocketError.ConnectionAborted or SocketError.NotConnected)
            {
                // The peer disconnected before the accept, for example because it was killed. The listener is still healthy.
            }
            catch (Exception closed) when (closed is SocketException or ObjectDisposedException)
            {
                return;
            }
        }
    }

    private async Task ServeAsync(ProxiedConnection connection, Socket listener)
    {
        _connections.TryAdd(connection, 0);
        if (!ReferenceEquals(Volatile.Read(ref _listener), listener))
        {
            connection.Abort();
        }

        await connection.RunAsync();
        _connections.TryRemove(connection, out _);
        connection.Dispose();
    }
}
