using System.Net;

namespace Failover.Transport;

/// <summary>Secures connections between members. Thread-safe.</summary>
internal interface IConnectionSecurity
{
    /// <summary>Secures an outbound connection before anything is sent. Does not wait for the peer.</summary>
    /// <remarks>The expected member may be <see cref="HandshakeRequest.AnyMember"/>.</remarks>
    Connection SecureOutbound(Connection connection, string member, EndPoint address);

    /// <summary>Secures an inbound connection before anything is read.</summary>
    ValueTask<Connection> SecureAcceptedAsync(Connection connection, CancellationToken cancellationToken);

    /// <summary>Verifies the identity that the peer of an inbound connection claims in its request.</summary>
    /// <exception cref="HandshakeException">The peer has not proved that identity.</exception>
    void Check(Connection connection, HandshakeRequest request);

    /// <summary>The same protection, with certificates checked against another voter set.</summary>
    IConnectionSecurity ForVoters(IReadOnlyDictionary<string, EndPoint> voters) => this;

    /// <summary>Records a member's response code, which may show that it requires TLS.</summary>
    void RecordResponse(Connection connection, string member, ResponseCode code);
}
