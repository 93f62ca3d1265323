using System.Net;
using System.Net.Sockets;
using Failover.Shared;

namespace Failover.Transport;

/// <summary>
/// Shows new certificates to the other members before they are used. A certificate may be in order, and its authority still be unknown to
/// them.
/// </summary>
/// <param name="options">Those of this member's port.</param>
/// <param name="network">Reaches the others.</param>
/// <param name="marks">What to tell in handshakes.</param>
/// <param name="peers">Takes down what the others say of themselves.</param>
/// <param name="names">What a certificate may call each member.</param>
/// <param name="mode">Whether others may not encrypt yet; then nobody is asked.</param>
/// <param name="timeProvider">Bounds the wait for each.</param>
internal sealed class CertificateTrial(
    ClusterPortOptions options,
    IClusterNetwork network,
    IMarkBook marks,
    PeerBook peers,
    MemberNames names,
    TlsMode mode,
    TimeProvider timeProvider)
{
    private const int MostNamed = 10;

    /// <summary>The members without a vote that are there, with the addresses at which they answer. Default: none.</summary>
    public Func<IEnumerable<KeyValuePair<string, EndPoint>>> Joined { get; init; } = () => [];

    /// <summary>Why the certificates are not to be used yet; null when none of the members that answer refuses them.</summary>
    public async Task<string?> FindRefusalAsync(Credentials credentials, CancellationToken cancellationToken)
    {
        if (mode == TlsMode.Optional)
        {
            return null;
        }

        var voters = options.Members.Where(member => member.Key != options.Self).OrderBy(member => member.Key, StringComparer.Ordinal).ToList();
        var others = voters.Concat(Joined()).ToList();
        var security = new TlsConnections(names, mode, () => credentials, timeProvider);
        var dialler = new PortDialler(options with { Security = security }, network, marks, peers, new RefusedMembers(timeProvider));
        var answers = await Task.WhenAll(others.Select(member => AskAsync(dialler, member.Key, member.Value, cancellationToken)));
        var refusing = others.Where((_, index) => answers[index] == AnswerCode.WrongCertificate).Select(member => member.Key).ToList();
        if (refusing.Count > 0)
        {
            return $"{string.Join(" and ", refusing.Take(MostNamed))}{(refusing.Count > MostNamed ? " …" : "")} " +
                "would reject the new certificate; see the logs there for the reason. " +
                $"If its CA is new, first add the CA to Tls:Authority there: {PlainText.Masked(credentials.Certificate.Issuer)}.";
        }

        return voters.Count > 0 && answers.Take(voters.Count).All(answer => answer is null)
            ? "No other member responded, so the new certificate could not be verified."
            : null;
    }

    private async Task<AnswerCode?> AskAsync(PortDialler dialler, string member, EndPoint address, CancellationToken cancellationToken)
    {
        using var deadline = new CancellationTokenSource(options.HandshakeTimeout, timeProvider);
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(deadline.Token, cancellationToken);
        try
        {
            return (await dialler.AskAsync(member, address, ended.Token)).Code;
        }
        catch (Exception error) when (error is SocketException or IOException
            || (error is OperationCanceledException && !cancellationToken.IsCancellationRequested))
        {
            return null;
        }
    }
}
