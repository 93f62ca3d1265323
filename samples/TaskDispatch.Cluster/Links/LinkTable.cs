using System.Collections.Concurrent;

namespace TaskDispatch.Cluster;

/// <summary>The links between the members of a cluster, in both directions. Thread-safe.</summary>
public sealed class LinkTable
{
    private readonly ConcurrentDictionary<(string From, string To), Link> _links = new();

    public Link Between(string from, string to) => _links.GetOrAdd((from, to), _ => new Link());

    /// <summary>Returns all links between a member and the others, in both directions.</summary>
    public IEnumerable<Link> Of(string member, IEnumerable<string> members) => members
        .Where(other => other != member)
        .SelectMany(other => new[] { Between(member, other), Between(other, member) });
}
