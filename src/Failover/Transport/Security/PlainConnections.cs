using System.Net;
using Microsoft.AspNetCore.Connections;

namespace Failover.Transport;

/// <summary>Unencrypted connections, for networks that only members can reach.</summary>
internal sealed class PlainConnections : IConnectionSecurity
{
    public static readonly PlainConnections Instance = new();

    public ConnectionContext SecureDialled(ConnectionContext connection, string member, EndPoint address) => connection;

    public ValueTask<ConnectionContext> SecureAcceptedAsync(ConnectionContext connection, CancellationToken cancellationToken) =>
        ValueTask.FromResult(connection);

    public void Check(ConnectionContext connection, HandshakeRequest request)
    {
    }

    public void Note(ConnectionContext connection, string member, ResponseCode answer)
    {
    }
}
