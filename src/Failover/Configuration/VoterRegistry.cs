using System.Collections;
using System.Collections.Immutable;
using System.Diagnostics.CodeAnalysis;
using System.Net;
using Failover.Elections;

namespace Failover.Configuration;

/// <summary>
/// The voters by name, with the addresses at which this process connects to them. They may change at run time, and each read sees the
/// latest values. Thread-safe.
/// </summary>
/// <param name="join">The configured <c>Join</c> addresses.</param>
/// <param name="configured">The voters that the settings list by name.</param>
internal sealed class VoterRegistry(IReadOnlyList<EndPoint> join, IReadOnlyDictionary<string, EndPoint> configured)
    : IReadOnlyDictionary<string, EndPoint>
{
    private readonly Lock _lock = new();
    private volatile ImmutableSortedDictionary<string, EndPoint> _configured = Empty.AddRange(configured);
    private volatile ImmutableSortedDictionary<string, string> _hosts =
        configured.ToImmutableSortedDictionary(voter => voter.Key, voter => EndPointText.HostOf(voter.Value), StringComparer.Ordinal);

    private ImmutableSortedDictionary<string, EndPoint> _answered = Empty;
    private ImmutableSortedDictionary<string, EndPoint> _published = Empty;
    private volatile ImmutableSortedDictionary<string, EndPoint> _known = Empty.AddRange(configured);

    /// <summary>Stands for the address of a voter that has not been located yet.</summary>
    public static EndPoint Unknown { get; } = new IPEndPoint(IPAddress.Any, 0);

    /// <summary>The members that once were voters, with their hosts. Their certificates stay valid for non-voting members.</summary>
    public IReadOnlyDictionary<string, string> FormerHosts => _hosts.RemoveRange(_known.Keys);

    public int Count => _known.Count;

    public IEnumerable<string> Keys => _known.Keys;

    public IEnumerable<EndPoint> Values => _known.Values;

    /// <summary>The voter set that this member last adopted from its data directory or its log; null while the settings apply.</summary>
    public VoterList? Stored
    {
        get => Volatile.Read(ref field);
        private set => Volatile.Write(ref field, value);
    }

    /// <summary>The configured <c>Join</c> addresses, which may be out of date.</summary>
    public IReadOnlyList<EndPoint> Join => join;

    /// <summary>The addresses of the current voters: where each last responded, and where the voter set places it.</summary>
    public IReadOnlyList<EndPoint> Addresses => [.. _known.Values.Concat(_published.Values).DistinctBy(EndPointText.Format)];

    private static ImmutableSortedDictionary<string, EndPoint> Empty { get; } =
        ImmutableSortedDictionary.Create<string, EndPoint>(StringComparer.Ordinal);

    public EndPoint this[string key] => _known[key];

    /// <summary>Returns a member's configured address, or null.</summary>
    public EndPoint? FindConfigured(string member) => _configured.GetValueOrDefault(member);

    /// <summary>Sets the address of an initial voter, unless it has one.</summary>
    public void Locate(string member, EndPoint address)
    {
        lock (_lock)
        {
            if (Unknown.Equals(FindConfigured(member)))
            {
                (_configured, _known) = (_configured.SetItem(member, address), _known.SetItem(member, address));
                RememberHosts(_known);
            }
        }
    }

    /// <summary>Adds former voters that another member, or an earlier process of this one, knew.</summary>
    public void RememberFormer(IEnumerable<KeyValuePair<string, string>>? hosts)
    {
        lock (_lock)
        {
            _hosts = _hosts.SetItems(hosts ?? []);
        }
    }

    /// <summary>Records where a member responded. Its published address may be unreachable from this host.</summary>
    public void Answered(string member, EndPoint address)
    {
        lock (_lock)
        {
            // Any member that previously responded at this address has moved.
            var others = _answered.Where(other => other.Value.Equals(address)).Select(other => other.Key);
            _answered = _answered.RemoveRange(others).SetItem(member, address);
            _known = _known.SetItem(member, address);
        }
    }

    /// <summary>Replaces the voter set. Locally configured addresses take precedence, unless an operator has moved the voter.</summary>
    public void Replace(VoterList voters)
    {
        lock (_lock)
        {
            _configured = _configured.RemoveRange(_configured.Where(voter => Unknown.Equals(voter.Value)).Select(voter => voter.Key));
            var next = Empty.ToBuilder();
            foreach (var voter in voters.Voters)
            {
                if (!voter.IsAddressGiven && _configured.TryGetValue(voter.Name, out var known))
                {
                    next[voter.Name] = known;
                }
                else if (MemberAddress.TryParse(voter.Address, out var given, out _))
                {
                    next[voter.Name] = given.EndPoint;
                }
            }

            (_answered, _published, Stored) = (Empty, Empty, voters);
            RememberHosts(next);
            _known = next.ToImmutable();
        }
    }

    /// <summary>Replaces the voter set with the names and addresses that a voter reported.</summary>
    public void Replace(IReadOnlyDictionary<string, string> voters)
    {
        lock (_lock)
        {
            var next = Empty.ToBuilder();
            foreach (var (name, text) in voters)
            {
                if (MemberAddress.TryParse(text, out var parsed, out _))
                {
                    next[name] = parsed.EndPoint;
                }
            }

            // The address at which a voter once responded is obsolete when that voter has been moved or removed.
            _answered = _answered.RemoveRange(_answered.Keys.Where(name => !voters.ContainsKey(name)
                || (_published.TryGetValue(name, out var before) && !before.Equals(next.GetValueOrDefault(name)))));
            RememberHosts(next);
            _published = next.ToImmutable();
            _known = _published.SetItems(_answered);
        }
    }

    public bool ContainsKey(string key) => _known.ContainsKey(key);

    public bool TryGetValue(string key, [MaybeNullWhen(false)] out EndPoint value) => _known.TryGetValue(key, out value);

    public IEnumerator<KeyValuePair<string, EndPoint>> GetEnumerator() => _known.GetEnumerator();

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();

    private void RememberHosts(IEnumerable<KeyValuePair<string, EndPoint>> voters) =>
        _hosts = _hosts.SetItems(voters.Select(voter => KeyValuePair.Create(voter.Key, EndPointText.HostOf(voter.Value))));
}
