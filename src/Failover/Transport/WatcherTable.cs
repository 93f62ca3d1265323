using Microsoft.AspNetCore.Connections;

namespace Failover.Transport;

/// <summary>
/// The idle connections by which other members watch this process (rule 6). None is closed while this process may act, unless its member has
/// replaced it. Safe to use from any thread.
/// </summary>
internal sealed class WatcherTable
{
    /// <summary>
    /// A member holds one, and the next before it closes that. More are left where the news of their end was lost, since nothing is ever
    /// sent on them.
    /// </summary>
    private const int MostPerMember = 4;

    private readonly ConnectionTable _connections = new(int.MaxValue) { ClosesGracefully = true };
    private readonly Lock _lock = new();
    private readonly Dictionary<string, List<ConnectionContext>> _latest = new(StringComparer.Ordinal);

    public int Count => _connections.Count;

    /// <summary>False when the table is closed; the connection is then still the caller's.</summary>
    public bool TryAdd(string member, ConnectionContext connection)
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

            latest.RemoveAll(earlier => earlier.ConnectionClosed.IsCancellationRequested);
            latest.Add(connection);
            if (latest.Count > MostPerMember)
            {
                latest[0].Abort();
                latest.RemoveAt(0);
            }
        }

        return true;
    }

    public Task CloseAsync() => _connections.CloseAsync();
}
