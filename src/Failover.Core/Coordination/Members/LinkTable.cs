using Failover.Sessions;

namespace Failover.Coordination.Members;

/// <summary>The members' channels to this coordinator, in the order in which they were opened.</summary>
internal sealed class LinkTable
{
    /// <summary>The links by channel. The coordinator keeps at most one for each process.</summary>
    private readonly SortedDictionary<int, Link> _links = [];

    /// <summary>An index by member, because every candidate of every election needs a lookup. Null after a change.</summary>
    private Dictionary<string, Link[]>? _byMember;

    public IEnumerable<Link> All => _links.Values;

    /// <summary>The channels whose sessions have been accepted.</summary>
    public IEnumerable<Link> Accepted => _links.Values.Where(link => link.IsAccepted);

    public void Set(Link link)
    {
        _byMember = null;
        _links[link.Channel] = link;
    }

    public Link? Find(int channel) => _links.GetValueOrDefault(channel);

    public Link? Remove(int channel)
    {
        _byMember = null;
        return _links.Remove(channel, out var link) ? link : null;
    }

    public void Clear()
    {
        _byMember = null;
        _links.Clear();
    }

    /// <summary>Whether the link is still current: its channel is open and has had no later handshake.</summary>
    public bool Has(Link link) => Find(link.Channel) == link;

    /// <summary>The channel of an open session, or null if it has none.</summary>
    public Link? Of(SessionId session)
    {
        _byMember ??= All.GroupBy(link => link.Id.Member).ToDictionary(links => links.Key, links => links.ToArray());
        foreach (var link in _byMember.GetValueOrDefault(session.Member, []))
        {
            if (link.IsAccepted && link.Id == session)
            {
                return link;
            }
        }

        return null;
    }

    /// <summary>Counts the distinct voters among the links.</summary>
    public static int CountVoters(IEnumerable<Link> links) =>
        links.Where(link => !link.Session.IsNonVoter).Select(link => link.Id.Member).Distinct(StringComparer.Ordinal).Count();
}
