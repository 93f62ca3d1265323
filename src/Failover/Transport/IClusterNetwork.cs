using System.Net;

namespace Failover.Transport;

/// <summary>The source of connections: TCP, or an in-memory network with fault injection for tests.</summary>
internal interface IClusterNetwork
{
    /// <summary>
    /// Whether members may be started with different voter sets. False in a test cluster, where a majority bootstraps without the remaining
    /// members.
    /// </summary>
    bool VoterSetsMayDiffer => true;

    /// <exception cref="System.Net.Sockets.SocketException">
    /// The connection failed. The error is <see cref="System.Net.Sockets.SocketError.ConnectionRefused"/> if and only if the host refused.
    /// </exception>
    ValueTask<Connection> ConnectAsync(EndPoint endpoint, CancellationToken cancellationToken = default);

    /// <summary>Connects as <see cref="ConnectAsync"/> does, for heartbeats or renewals, which must not wait for the thread pool.</summary>
    ValueTask<Connection> ConnectWithReaderThreadAsync(EndPoint endpoint, CancellationToken cancellationToken) =>
        ConnectAsync(endpoint, cancellationToken);

    ValueTask<IConnectionListener> BindAsync(EndPoint endpoint, CancellationToken cancellationToken = default);

    /// <summary>The addresses behind a host name, for a caller that connects to each of them separately.</summary>
    /// <remarks>With <paramref name="useCache"/>, an earlier result of any age is acceptable.</remarks>
    /// <exception cref="System.Net.Sockets.SocketException">The name could not be resolved.</exception>
    Task<IReadOnlyList<EndPoint>> ResolveAsync(DnsEndPoint name, bool useCache, CancellationToken cancellationToken) =>
        Task.FromResult<IReadOnlyList<EndPoint>>([name]);

    /// <summary>Updates the cached addresses of a host name, and completes when the lookup has ended. Does not throw.</summary>
    Task RefreshAsync(DnsEndPoint name) => Task.CompletedTask;

    /// <summary>Records whether the expected member responded at an address, and which of a host name's IP addresses was used.</summary>
    void RecordResult(EndPoint configured, EndPoint? remote, bool isExpectedPeer)
    {
    }
}
