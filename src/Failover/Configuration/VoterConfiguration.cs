using System.Buffers.Binary;
using System.Collections.Immutable;
using System.Net;
using System.Security.Cryptography;
using System.Text;
using Failover.Elections;
using AddressMap = System.Collections.Immutable.ImmutableSortedDictionary<string, System.Net.EndPoint>;

namespace Failover.Configuration;

/// <summary>An immutable snapshot of the voter set as this process knows it. <see cref="CurrentVoters"/> holds the latest one.</summary>
internal sealed record VoterConfiguration
{
    /// <summary>The generation of a member without a data directory, which can never become a voter.</summary>
    public const long NoGeneration = 0;

    private static readonly AddressMap Empty = ImmutableSortedDictionary.Create<string, EndPoint>(StringComparer.Ordinal);

    /// <summary>Creates the first configuration from the voters that the settings name.</summary>
    public VoterConfiguration(IEnumerable<KeyValuePair<string, EndPoint>> configured)
    {
        Members = Configured = Empty.AddRange(configured);
        Hosts = ImmutableSortedDictionary.CreateRange(StringComparer.Ordinal, HostsOf(Members));
    }

    /// <summary>Stands for the address of a voter that has not been located yet.</summary>
    public static EndPoint UnknownAddress { get; } = new IPEndPoint(IPAddress.Any, 0);

    /// <summary>The version that this member reports in handshakes: that of the voter set that it adopted last.</summary>
    public long Generation { get; init; } = VoterList.First;

    /// <summary>Whether this member is a voter of that generation.</summary>
    public bool HasVote { get; init; } = true;

    /// <summary>The configured <c>Join</c> addresses, which may be out of date.</summary>
    public IReadOnlyList<EndPoint> Join { get; init; } = [];

    /// <summary>
    /// The voters in order of name, with the addresses at which this process connects to them. For a non-voting member, these are the
    /// voters known so far.
    /// </summary>
    public AddressMap Members { get; private init; }

    /// <summary>The voter set that this member adopted from its data directory or its log; null while the settings apply.</summary>
    public VoterList? Stored { get; private init; }

    /// <summary>The names of the voters, separated by commas.</summary>
    public string Names => string.Join(", ", Members.Keys);

    /// <summary>
    /// Identifies the voter set in handshakes; 0 for a non-voting member. Members with different voter sets reject each other, because
    /// they could form disjoint majorities.
    /// </summary>
    public long Hash => HasVote ? BinaryPrimitives.ReadInt64LittleEndian(SHA256.HashData(Encoding.UTF8.GetBytes(Stored?.Id ?? Names))) : 0;

    /// <summary>The addresses of the voters: where each last responded, and where the voter set places it.</summary>
    public IEnumerable<EndPoint> AllAddresses => Members.Values.Concat(Published.Values).DistinctBy(EndPointText.Format);

    /// <summary>The members that once were voters, with their hosts. Their certificates stay valid for non-voting members.</summary>
    public IReadOnlyDictionary<string, string> FormerHosts => Hosts.RemoveRange(Members.Keys);

    private AddressMap Configured { get; init; }

    private AddressMap Published { get; init; } = Empty;

    private AddressMap Responded { get; init; } = Empty;

    private ImmutableSortedDictionary<string, string> Hosts { get; init; }

    /// <summary>Formats a voter's address, or returns an empty string for any other member.</summary>
    public string AddressOf(string member) => Members.TryGetValue(member, out var address) ? EndPointText.Format(address) : "";

    /// <summary>Formats a member's configured address, or returns null.</summary>
    public string? FindConfiguredAddress(string member) =>
        Configured.TryGetValue(member, out var address) ? EndPointText.Format(address) : null;

    /// <summary>
    /// Returns the addresses at which this process connects to these voters. Configured addresses take precedence, unless an operator has
    /// moved the voter.
    /// </summary>
    public AddressMap AddressesOf(IReadOnlyList<Voter> voters) =>
        Parse(voters.Select(voter => KeyValuePair.Create(voter.Name, voter.Address))).SetItems(Configured.Where(known =>
            !UnknownAddress.Equals(known.Value) && voters.Any(voter => voter.Name == known.Key && !voter.IsAddressGiven)));

    /// <summary>Switches to a later voter set. A removed voter without <c>Join</c> uses its configured members in that role.</summary>
    public VoterConfiguration Adopt(VoterList voters, bool hasVote)
    {
        var configured = Without(Configured, voter => UnknownAddress.Equals(voter.Value));
        var members = AddressesOf(voters.Voters);
        return WithHosts(HostsOf(members)) with
        {
            Generation = voters.Generation,
            HasVote = hasVote,
            Join = hasVote || Join.Count > 0 ? Join : [.. configured.Values],
            Stored = voters,
            Members = members,
            Configured = configured,
            Published = Empty,
            Responded = Empty,
        };
    }

    /// <summary>Replaces the voters of a non-voting member with the names and addresses that another member has published.</summary>
    public VoterConfiguration WithPublished(IReadOnlyDictionary<string, string> voters)
    {
        var published = Parse(voters);

        // The address at which a voter once responded is obsolete when that voter has been moved or removed.
        var responded = Without(Responded, voter => !voters.ContainsKey(voter.Key)
            || (Published.TryGetValue(voter.Key, out var before) && !before.Equals(published.GetValueOrDefault(voter.Key))));
        return WithHosts(HostsOf(published)) with { Members = published.SetItems(responded), Published = published, Responded = responded };
    }

    /// <summary>Records where a voter responded. Its published address may be unreachable from this host.</summary>
    public VoterConfiguration WithResponse(string member, EndPoint address) => this with
    {
        Members = Members.SetItem(member, address),

        // Any member that previously responded at this address has moved.
        Responded = Without(Responded, other => other.Value.Equals(address)).SetItem(member, address),
    };

    /// <summary>Sets the address of an initial voter, unless it has one.</summary>
    public VoterConfiguration WithLocated(string member, EndPoint address)
    {
        if (!UnknownAddress.Equals(Configured.GetValueOrDefault(member)))
        {
            return this;
        }

        var members = Members.SetItem(member, address);
        return WithHosts(HostsOf(members)) with { Members = members, Configured = Configured.SetItem(member, address) };
    }

    /// <summary>Records the hosts of current or former voters.</summary>
    public VoterConfiguration WithHosts(IEnumerable<KeyValuePair<string, string>>? hosts) =>
        this with { Hosts = Hosts.SetItems(hosts ?? []) };

    private static AddressMap Without(AddressMap voters, Func<KeyValuePair<string, EndPoint>, bool> isObsolete) =>
        voters.RemoveRange(voters.Where(isObsolete).Select(voter => voter.Key));

    private static AddressMap Parse(IEnumerable<KeyValuePair<string, string>> voters) => Empty.SetItems(MemberAddress.ParseValid(voters));

    private static IEnumerable<KeyValuePair<string, string>> HostsOf(AddressMap voters) =>
        voters.Select(voter => KeyValuePair.Create(voter.Key, EndPointText.HostOf(voter.Value)));
}
