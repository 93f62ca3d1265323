using System.Net;
using System.Net.Sockets;
using Failover.Shared;

namespace Failover.Transport;

/// <summary>
/// Tests new certificates against the other members before they are used, because a valid certificate may come from a CA that those members
/// do not trust yet. The test is skipped if TLS is optional.
/// </summary>
internal sealed class CertificateCheck(
    ClusterPortOptions options,
    IClusterNetwork network,
    IEpochRegistry epochs,
    PeerRegistry peers,
    MemberNames names,
    TlsMode mode,
    TimeProvider timeProvider)
{
    private const int MaxNamed = 10;

    /// <summary>Returns the live non-voting members and their addresses. Default: none.</summary>
    public Func<IEnumerable<KeyValuePair<string, EndPoint>>> Joined { get; init; } = () => [];

    /// <summary>
    /// Returns why the certificates cannot be used yet: a member rejects them, or no other voter responds. Otherwise null.
    /// </summary>
    public async Task<string?> FindRejectionAsync(Credentials credentials, CancellationToken cancellationToken)
    {
        if (mode == TlsMode.Optional)
        {
            return null;
        }

        var voters = options.Members.Where(member => member.Key != options.Self)
            .OrderBy(member => member.Key, StringComparer.Ordinal).ToList();
        var others = voters.Concat(Joined()).ToList();
        var security = new TlsConnections(names, mode, () => credentials);
        var connector = new PortConnector(options with { Security = security }, network, epochs, peers, new RejectionBackoff(timeProvider));
        var codes = await Task.WhenAll(others.Select(member => ProbeAsync(connector, member.Key, member.Value, cancellationToken)))
            .ConfigureAwait(false);
        var rejecting = others.Where((_, index) => codes[index] == ResponseCode.WrongCertificate).Select(member => member.Key).ToList();
        if (rejecting.Count > 0)
        {
            return $"{string.Join(" and ", rejecting.Take(MaxNamed))}{(rejecting.Count > MaxNamed ? " …" : "")} " +
                "would reject the new certificate; see the logs there for the reason. " +
                $"If its CA is new, first add the CA to Tls:Authority there: {PlainText.Masked(credentials.Certificate.Issuer)}.";
        }

        return voters.Count > 0 && codes.Take(voters.Count).All(code => code is null)
            ? "No other member responded, so the new certificate could not be verified."
            : null;
    }

    private async Task<ResponseCode?> ProbeAsync(
        PortConnector connector, string member, EndPoint address, CancellationToken cancellationToken)
    {
        using var deadline = new CancellationTokenSource(options.HandshakeTimeout, timeProvider);
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(deadline.Token, cancellationToken);
        try
        {
            return (await connector.ProbeAsync(member, address, ended.Token).ConfigureAwait(false)).Code;
        }
        catch (Exception error) when (error is SocketException or IOException
            || (error is OperationCanceledException && !cancellationToken.IsCancellationRequested))
        {
            return null;
        }
    }
}
