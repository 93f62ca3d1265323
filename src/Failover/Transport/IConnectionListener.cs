using System.Net;

namespace Failover.Transport;

/// <summary>Accepts connections at an address until it is disposed.</summary>
internal interface IConnectionListener : IAsyncDisposable
{
    EndPoint EndPoint { get; }

    /// <summary>Returns the next connection, or null if the listener has closed.</summary>
    ValueTask<Connection?> AcceptAsync(CancellationToken cancellationToken = default);
}
