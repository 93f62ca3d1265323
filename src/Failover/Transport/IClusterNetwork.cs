using System.Net;
using Microsoft.AspNetCore.Connections;

namespace Failover.Transport;

/// <summary>Where connections come from: TCP, or a network in memory with faults. Injected, so that tests choose.</summary>
/// <remarks>
/// <see cref="IConnectionFactory.ConnectAsync"/> throws a <see cref="System.Net.Sockets.SocketException"/> with
/// <see cref="System.Net.Sockets.SocketError.ConnectionRefused"/> exactly when the host refused.
/// </remarks>
internal interface IClusterNetwork : IConnectionFactory, IConnectionListenerFactory
{
    /// <summary>
    /// Whether members may be started with different lists of members. Not so in a test's own cluster, where a majority begins without the
    /// rest.
    /// </summary>
    bool ListsMayDiffer => true;

    /// <summary>The addresses behind a host name, for a caller that connects to each of them separately.</summary>
    /// <param name="name">The host name and port.</param>
    /// <param name="useCache">Whether an earlier DNS answer, of any age, is acceptable.</param>
    /// <param name="cancellationToken">Ends the wait.</param>
    /// <exception cref="System.Net.Sockets.SocketException">The name could not be resolved.</exception>
    Task<IReadOnlyList<EndPoint>> ResolveAsync(DnsEndPoint name, bool useCache, CancellationToken cancellationToken) =>
        Task.FromResult<IReadOnlyList<EndPoint>>([name]);

    /// <summary>
    /// Hears whether the member that was dialled at an address is the one that answered, and at which of the addresses behind a name.
    /// </summary>
    void Learn(EndPoint dialled, EndPoint? answering, bool isRight)
    {
    }
}
