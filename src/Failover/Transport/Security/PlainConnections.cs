using System.Net;

namespace Failover.Transport;

/// <summary>Unencrypted connections, for networks that only members can reach.</summary>
internal sealed class PlainConnections : IConnectionSecurity
{
    public static readonly PlainConnections Instance = new();

    public Connection SecureOutbound(Connection connection, string member, EndPoint address) => connection;

    public ValueTask<Connection> SecureAcceptedAsync(Connection connection, CancellationToken cancellationToken) =>
        ValueTask.FromResult(connection);

    public void Check(Connection connection, HandshakeRequest request)
    {
    }

    public void RecordResponse(Connection connection, string member, ResponseCode code)
    {
    }
}
