using System.Globalization;
using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using Failover.Shared;

namespace Failover.Transport;

/// <summary>What the certificate of each member may call it.</summary>
/// <param name="clusterId">The cluster, which is part of the URI.</param>
/// <param name="members">All members that vote, with the addresses at which they are dialled.</param>
internal sealed class MemberNames(string clusterId, IReadOnlyDictionary<string, EndPoint> members)
{
    /// <summary>
    /// Returns the host of a non-voting member that may use a voter's forms of certificate: a former voter, or one that the settings name.
    /// Empty if its host is unknown, and null for any other member, which must prove with the URI that it belongs to this cluster.
    /// </summary>
    public Func<string, string?> FindKnownHost { get; init; } = static _ => null;

    /// <summary>What a certificate for members without a vote names, instead of a member. No member can be called that.</summary>
    private string Joined => $"{Cluster}~joined";

    private string Cluster => $"failover://{clusterId}/";

    /// <summary>
    /// Whether a member is known to vote. Any certificate of the same authority has some name, so who says another proves that it belongs to
    /// the cluster.
    /// </summary>
    public bool IsVoter(string member) => members.ContainsKey(member);

    /// <summary>The names that certificates may have in another voter set.</summary>
    public MemberNames ForVoters(IReadOnlyDictionary<string, EndPoint> voters) => new(clusterId, voters) { FindKnownHost = FindKnownHost };

    /// <summary>Why a certificate is not that of whoever was dialled; null when it is.</summary>
    /// <param name="certificate">The certificate.</param>
    /// <param name="dialled">
    /// The name: a member that votes, one without a vote, or <see cref="HandshakeRequest.AnyMember"/> for any that votes.
    /// </param>
    /// <param name="address">The address that was dialled.</param>
    public string? FindProblem(X509Certificate2 certificate, string dialled, EndPoint address) =>
        dialled == HandshakeRequest.AnyMember ? FindProblemOfAny(certificate, address)
        : members.ContainsKey(dialled) ? FindProblem(certificate, dialled)
        : FindProblemOfJoined(certificate, dialled);

    /// <summary>Says why the others would refuse a certificate of a member; null when they take it.</summary>
    /// <param name="member">The member.</param>
    /// <param name="isJoined">Whether it starts without a vote.</param>
    /// <param name="canVote">Whether it votes, or can get a vote.</param>
    public Func<X509Certificate2, string?> JudgeOf(string member, bool isJoined, bool canVote) => certificate =>
        !isJoined || canVote ? FindProblem(certificate, member) : FindProblemOfJoined(certificate, member);

    /// <summary>Why a certificate is not that of this member, which votes; null when it is.</summary>
    public string? FindProblem(X509Certificate2 certificate, string member)
    {
        List<string> wanted = [member, $"{Cluster}{member}"];
        var host = OwnHostOf(member);
        return FindProblem(
            certificate,
            name => wanted.Contains(name, StringComparer.OrdinalIgnoreCase) || (host is not null && IsSameHost(name, host)),
            $"a certificate of member '{member}' must be for {string.Join(" or ", host is null ? wanted : [.. wanted, host])}" +
                (host is null && members.ContainsKey(member) ? ", because a host that several members share identifies none of them" : ""),
            isVoter: true);
    }

    /// <summary>Why a certificate is not that of this member, which has no vote; null when it is.</summary>
    /// <remarks>One that is to get a vote, or has lost it, has a certificate of its own.</remarks>
    public string? FindProblemOfJoined(X509Certificate2 certificate, string member) =>
        (IsVoter(member) || FindKnownHost(member) is not null) && FindProblem(certificate, member) is null
            ? null
            : FindProblem(
                certificate,
                name => name.Equals(Joined, StringComparison.OrdinalIgnoreCase) || IsOwn(name, member),
                $"a non-voting member's certificate must be for {Joined} or {Cluster}{member}, unless the voters list that member in " +
                    "Tls:JoiningMembers",
                isVoter: false);

    public static string HostOf(EndPoint address) => address switch
    {
        DnsEndPoint name => name.Host,
        IPEndPoint { Address: var host } => host.ToString(),
        _ => "",
    };

    private bool IsOwn(string name, string member) => name.Equals($"{Cluster}{member}", StringComparison.OrdinalIgnoreCase);

    /// <remarks>
    /// What the other side calls itself proves nothing here: any certificate of the same authority names somebody. Once it is known to vote,
    /// its word is good, for that name and for all else.
    /// </remarks>
    private string? FindProblemOfAny(X509Certificate2 certificate, EndPoint address) => FindProblem(
        certificate,
        name => name.StartsWith(Cluster, StringComparison.OrdinalIgnoreCase)
            || IsSameHost(name, HostOf(address))
            || members.Any(voter => name.Equals(voter.Key, StringComparison.OrdinalIgnoreCase) || IsSameHost(name, HostOf(voter.Value)))
            || FindKnownHost(name) is not null,
        $"a voter's certificate must be for {Cluster}… or {HostOf(address)}, or for its name in Failover:Join, " +
            $"as in 'n1={ClusterPortOptions.Show(address)}'",
        isVoter: true);

    /// <summary>Whoever has a certificate for members without a vote never speaks as one that votes, whatever else it names.</summary>
    private string? FindProblem(X509Certificate2 certificate, Func<string, bool> isWanted, string rule, bool isVoter)
    {
        IReadOnlyList<string> names;
        try
        {
            names = CertificateNames.Read(certificate);
        }
        catch (CryptographicException error)
        {
            return error.Message;
        }

        return names.Any(isWanted) && !(isVoter && names.Contains(Joined, StringComparer.OrdinalIgnoreCase))
            ? null
            : $"the certificate is for {PlainText.Masked(string.Join(", ", names))}; {rule}";
    }

    /// <summary>A member's host; null where several members share it, for then it names none of them.</summary>
    private string? OwnHostOf(string member) =>
        (members.TryGetValue(member, out var address) ? HostOf(address) : FindKnownHost(member)) is { Length: > 0 } host
        && !members.Any(other => other.Key != member && IsSameHost(HostOf(other.Value), host))
            ? host
            : null;

    /// <summary>A full name may end with a dot, and one with letters beyond ASCII has two spellings.</summary>
    private static bool IsSameHost(string one, string other) =>
        string.Equals(Canonical(one), Canonical(other), StringComparison.OrdinalIgnoreCase);

    private static string Canonical(string host)
    {
        var name = host.EndsWith('.') ? host[..^1] : host;
        if (name.Equals("localhost", StringComparison.OrdinalIgnoreCase))
        {
            // MemberAddress replaces this name with the loopback address.
            return IPAddress.Loopback.ToString();
        }

        try
        {
            return Ascii.IsValid(name) ? name : new IdnMapping().GetAscii(name);
        }
        catch (ArgumentException)
        {
            return name;
        }
    }
}
