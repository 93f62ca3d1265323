using System.Collections.Concurrent;
using System.Net;

namespace Failover.Transport;

/// <summary>Secures connections between members with mutual TLS.</summary>
internal sealed class TlsConnections(MemberNames names, TlsMode mode, Func<Credentials> certificates) : IConnectionSecurity
{
    /// <summary>The first byte of a TLS connection. The cluster protocol starts with a different byte.</summary>
    private const byte TlsHandshake = 0x16;

    /// <summary>
    /// Bounds the cache of plain members, because non-voting members keep arriving with new names. A full cache is cleared.
    /// </summary>
    private const int MaxRemembered = 1_000;

    /// <summary>Members whose last TLS handshake failed for lack of TLS support. Empty unless plain connections are allowed.</summary>
    private ConcurrentDictionary<string, bool> _plainMembers = new(StringComparer.Ordinal);

    public IConnectionSecurity ForVoters(IReadOnlyDictionary<string, EndPoint> voters) =>
        new TlsConnections(names.ForVoters(voters), mode, certificates) { _plainMembers = _plainMembers };

    public Connection SecureOutbound(Connection connection, string member, EndPoint address)
    {
        var key = KeyOf(connection, member);
        if (_plainMembers.ContainsKey(key))
        {
            return connection;
        }

        return new TlsConnection(
            connection,
            certificates(),
            certificate => names.FindProblem(certificate, member, address),
            mode == TlsMode.Optional ? () => RememberPlain(key) : null);
    }

    public async ValueTask<Connection> SecureAcceptedAsync(Connection connection, CancellationToken cancellationToken)
    {
        var input = connection.Input;
        var read = await input.ReadAsync(cancellationToken).ConfigureAwait(false);
        var isTls = !read.Buffer.IsEmpty && read.Buffer.FirstSpan[0] == TlsHandshake;
        input.AdvanceTo(read.Buffer.Start);
        return isTls ? new TlsConnection(connection, certificates(), findProblem: null) : connection;
    }

    public void Check(Connection connection, HandshakeRequest request)
    {
        if (connection is TlsConnection { PeerCertificate: var certificate } secured)
        {
            var problem = secured.CertificateProblem ?? (request.JoinedPort is null && names.IsVoter(request.Sender.Member)
                ? names.FindProblem(certificate!, request.Sender.Member)
                : names.FindNonVoterProblem(certificate!, request.Sender.Member));
            if (problem is not null)
            {
                throw new HandshakeException($"it claims to be '{request.Sender.Member}', but {problem}", ResponseCode.WrongCertificate);
            }
        }
        else if (mode == TlsMode.Required)
        {
            throw new HandshakeException(
                $"'{request.Sender.Member}' does not use TLS; configure certificates for it (Failover:Tls)",
                ResponseCode.EncryptionRequired);
        }
    }

    public void RecordResponse(Connection connection, string member, ResponseCode code)
    {
        if (code == ResponseCode.EncryptionRequired)
        {
            _plainMembers.TryRemove(KeyOf(connection, member), out _);
        }
    }

    /// <summary>Returns the cache key. A joining member does not know the peer's name yet, so it uses the address.</summary>
    private static string KeyOf(Connection connection, string member) =>
        member == HandshakeRequest.AnyMember ? $"{member}{connection.RemoteEndPoint}" : member;

    /// <summary>Falls back to a plain connection next time if the member does not support TLS yet.</summary>
    private void RememberPlain(string key)
    {
        if (_plainMembers.Count >= MaxRemembered)
        {
            _plainMembers.Clear();
        }

        _plainMembers[key] = true;
    }
}
