
namespace Failover.Transport;

/// <summary>
/// The idle connections through which other members watch this process (rule 6). While this process may act, a connection is closed only
/// after its member has replaced it. Thread-safe.
/// </summary>
internal sealed class WatcherTable
{
    /// <summary>
    /// A member holds one connection, or two while replacing it. More can accumulate if a FIN is lost, because idle connections carry no
    /// traffic that would reveal the closure.
    /// </summary>
    private const int MaxPerMember = 4;

    private readonly ConnectionTable _connections = new(int.MaxValue) { ClosesGracefully = true };
    private readonly Lock _lock = new();
    private readonly Dictionary<string, List<Connection>> _latest = new(StringComparer.Ordinal);

    public int Count => _connections.Count;

    /// <summary>Returns false if the table is closed; the caller then keeps ownership of the connection.</summary>
    public bool TryAdd(string member, Connection connection)
    {
        if (!_connections.TryAdd(connection))
        {
            return false;
        }

        SocketTuning.StopKeepAlive(connection);
        lock (_lock)
        {
            if (!_latest.TryGetValue(member, out var latest))
            {
                _latest.Add(member, latest = []);
            }

            latest.RemoveAll(earlier => earlier.Closed.IsCancellationRequested);
            latest.Add(connection);
            if (latest.Count > MaxPerMember)
            {
                latest[0].Abort();
                latest.RemoveAt(0);
            }
        }

        return true;
    }

    public Task CloseAsync() => _connections.CloseAsync();
}
