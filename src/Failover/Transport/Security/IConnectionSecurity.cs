using System.Net;
using Microsoft.AspNetCore.Connections;

namespace Failover.Transport;

/// <summary>Decides how connections between members are protected. Safe to use from any thread.</summary>
internal interface IConnectionSecurity
{
    /// <summary>Takes a connection that this member made to another, before anything is sent. Does not wait for the peer.</summary>
    /// <param name="connection">The connection.</param>
    /// <param name="member">Who must answer, or <see cref="HandshakeRequest.AnyMember"/>.</param>
    /// <param name="address">What was dialled.</param>
    ConnectionContext SecureDialled(ConnectionContext connection, string member, EndPoint address);

    /// <summary>Takes a connection that was accepted, before anything is read.</summary>
    ValueTask<ConnectionContext> SecureAcceptedAsync(ConnectionContext connection, CancellationToken cancellationToken);

    /// <summary>Checks that the peer of an accepted connection is what it says of itself there.</summary>
    /// <exception cref="HandshakeException">It is not, or has not proved it.</exception>
    void Check(ConnectionContext connection, HandshakeRequest request);

    /// <summary>The same protection, with certificates checked against another voter set.</summary>
    IConnectionSecurity ForVoters(IReadOnlyDictionary<string, EndPoint> voters) => this;

    /// <summary>Notes how a member answered on a connection to it, which may say that it wants another kind of connection.</summary>
    void Note(ConnectionContext connection, string member, AnswerCode answer);
}
