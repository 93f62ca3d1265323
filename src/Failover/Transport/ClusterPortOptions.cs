using System.Buffers.Binary;
using System.Net;
using System.Security.Cryptography;
using System.Text;

namespace Failover.Transport;

/// <summary>What a cluster port needs to know; validated by the options before it gets here.</summary>
internal sealed record ClusterPortOptions
{
    public required string ClusterId { get; init; }

    /// <summary>The name of this member: a key of <see cref="Members"/>, unless it has no vote.</summary>
    public required string Self { get; init; }

    /// <summary>By which list this member goes now. Default: that of the settings, on which it is.</summary>
    public Func<Membership> FindMembership { get; init; } = static () => new Membership(HasVote: true);

    /// <summary>The history that this process belongs to. Default: none.</summary>
    public HistoryGuard History { get; init; } = new();

    /// <summary>Whether a process that is not a known voter may report a recovery, which stops this member. Default: true.</summary>
    public bool TrustsNonVoters { get; init; } = true;

    /// <summary>Whether this member has no vote. Then <see cref="Members"/> are those that it has heard of.</summary>
    public bool IsJoined => !FindMembership().HasVote;

    /// <summary>Whether this member tells others the state: each that keeps data does, for it may be the last to know who votes.</summary>
    public bool ServesState { get; init; } = true;

    /// <summary>The random id of this process; see <see cref="PeerIdentity.Process"/>.</summary>
    public required Guid Process { get; init; }

    /// <summary>All members that vote by name, with the addresses at which the others dial them.</summary>
    public required IReadOnlyDictionary<string, EndPoint> Members { get; init; }

    /// <summary>
    /// Where to listen, when that differs from the address of <see cref="Self"/>, as behind an address translation. Default: null.
    /// </summary>
    public EndPoint? ListenEndPoint { get; init; }

    /// <summary>The name of the application, for messages. Default: empty.</summary>
    public string Application { get; init; } = "";

    /// <summary>Whether a proxy before a member refuses connections exactly while that member's process is gone. Default: false.</summary>
    public bool TrustsProxies { get; init; }

    /// <summary>The longest frame of a session channel, in bytes. Default: 1 MiB.</summary>
    public int MaxFrameBytes { get; init; } = 1024 * 1024;

    /// <summary>
    /// How many frames may wait in one channel to be sent. One more closes the channel. Default: 65,536, for a member that greets with a
    /// frame for each of ten thousand elections.
    /// </summary>
    public int MaxQueuedFrames { get; init; } = 65_536;

    /// <summary>How many bytes may wait in one channel to be sent; at least <see cref="MaxFrameBytes"/>. Default: 8 MiB.</summary>
    public int MaxQueuedBytes { get; init; } = 8 * 1024 * 1024;

    /// <summary>How long a peer may take over its handshake. Default: 2 s.</summary>
    public TimeSpan HandshakeTimeout { get; init; } = TimeSpan.FromSeconds(2);

    /// <summary>How long a probe waits for its answer in all; then the address is silent. Default: 200 ms.</summary>
    public TimeSpan ProbeTimeout { get; init; } = TimeSpan.FromMilliseconds(200);

    /// <summary>
    /// How many accepted streams may be open at once: up to two of each member without a vote. Probes are answered even then. Default: 4,096.
    /// </summary>
    public int MaxConnections { get; init; } = 4_096;

    /// <summary>How many accepted connections may be in their handshake. One more closes the oldest of them. Default: 64.</summary>
    public int MaxHandshakes { get; init; } = 64;

    /// <summary>How long to wait for an earlier process of this member that still has the port. Default: not at all.</summary>
    public TimeSpan EarlierProcessTimeout { get; init; }

    /// <summary>The protocol versions to speak. Default: all that this build speaks.</summary>
    public ProtocolVersions Versions { get; init; } = ProtocolVersions.Current;

    /// <summary>How connections are protected. Default: not at all.</summary>
    public IConnectionSecurity Security { get; init; } = PlainConnections.Instance;

    /// <summary>The members' names, for messages.</summary>
    public string MemberNames => string.Join(", ", Members.Keys.Order(StringComparer.Ordinal));

    /// <summary>
    /// Stands for the members' names. Two members with different lists could find different majorities, and so both be right: they
    /// refuse each other. 0 from a member without a vote, which has no list of its own.
    /// </summary>
    public long Roster => FindMembership() is { HasVote: true } membership
        ? BinaryPrimitives.ReadInt64LittleEndian(SHA256.HashData(Encoding.UTF8.GetBytes(membership.ListId ?? MemberNames)))
        : 0;

    /// <summary>What this process says of itself.</summary>
    public PeerIdentity Identity => new(Self, Process);

    /// <summary>What this process tells a peer about its configuration.</summary>
    public PeerConfiguration ConfigurationFor(string peer) => new(Application, AddressOf(Self), AddressOf(peer));

    /// <summary>A member's address as people write it; empty for a member that is not in the list.</summary>
    public string AddressOf(string member) => Members.TryGetValue(member, out var address) ? Show(address) : "";

    /// <summary>An address as people write it: <c>host:port</c>.</summary>
    public static string Show(EndPoint address) => address is DnsEndPoint name ? $"{name.Host}:{name.Port}" : address.ToString() ?? "";
}
