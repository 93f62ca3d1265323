
namespace Failover.Transport;

/// <summary>Tracks inbound or outbound connections until they close, up to a limit. Thread-safe.</summary>
internal sealed class ConnectionTable(int capacity)
{
    private readonly Lock _lock = new();
    private readonly HashSet<Connection> _connections = [];
    private bool _closed;

    /// <summary>Whether to respond to the peer's close with a FIN instead of a reset. Only for connections without a reader.</summary>
    public bool ClosesGracefully { get; init; }

    public int Count
    {
        get
        {
            lock (_lock)
            {
                return _connections.Count;
            }
        }
    }

    public bool IsClosed
    {
        get
        {
            lock (_lock)
            {
                return _closed;
            }
        }
    }

    /// <summary>Returns false if the table is full or closed; the caller then keeps ownership of the connection.</summary>
    public bool TryAdd(Connection connection)
    {
        lock (_lock)
        {
            if (_closed || _connections.Count >= capacity)
            {
                return false;
            }

            _connections.Add(connection);
        }

        connection.Closed.UnsafeRegister(_ => Release(connection), null);
        return true;
    }

    /// <summary>Aborts all connections, accepts no new ones, and completes when their receive loops have stopped.</summary>
    public async Task CloseAsync()
    {
        Connection[] open;
        lock (_lock)
        {
            _closed = true;
            open = [.. _connections];
        }

        foreach (var connection in open)
        {
            connection.Abort();
        }

        foreach (var connection in open)
        {
            await connection.DisposeAsync().ConfigureAwait(false);
            Remove(connection);
        }
    }

    /// <summary>Releases the socket without waiting for a slow owner. Bytes already received remain readable.</summary>
    private void Release(Connection connection)
    {
        if (ClosesGracefully)
        {
            _ = connection.DisposeAsync().AsTask();
        }
        else
        {
            connection.Abort();
        }

        Remove(connection);
    }

    private void Remove(Connection connection)
    {
        lock (_lock)
        {
            _connections.Remove(connection);
        }
    }
}
