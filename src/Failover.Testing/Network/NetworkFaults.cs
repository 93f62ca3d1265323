namespace Failover.Testing;

/// <summary>The active network faults. Guarded by the network's lock.</summary>
internal sealed class NetworkFaults
{
    private readonly Dictionary<(string From, string To), LinkShape> _links = [];

    public HashSet<(string From, string To)> Cuts { get; } = [];

    public HashSet<string> BlackHoles { get; } = [];

    public HashSet<string> Paused { get; } = [];

    public LinkShape Link(string from, string to)
    {
        if (!_links.TryGetValue((from, to), out var link))
        {
            _links.Add((from, to), link = new LinkShape());
        }

        return link;
    }

    /// <summary>Whether bytes in flight in this direction can be delivered.</summary>
    public bool CanPass(string from, string to) =>
        !Paused.Contains(from) && !Paused.Contains(to) && HasRoute(from, to);

    /// <summary>Whether a connection attempt is accepted or refused instead of hanging. The kernel responds for a paused process.</summary>
    public bool CanConnect(string from, string to) => !Paused.Contains(from) && HasRoute(from, to) && HasRoute(to, from);

    private bool HasRoute(string from, string to) =>
        from == to || (!Cuts.Contains((from, to)) && !BlackHoles.Contains(from) && !BlackHoles.Contains(to));
}
