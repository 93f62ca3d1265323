using Failover.Elections;

namespace Failover.Coordination;

/// <summary>
/// Which elections may need something, and how many each member leads. Most elections are led and want nothing: with thousands of them only those
/// that have changed are worth a look.
/// </summary>
internal sealed class ElectionAgenda(Timers timers)
{
    private readonly Dictionary<string, int> _leaderships = [];
    private readonly Dictionary<string, string> _leaders = [];
    private readonly SortedDictionary<string, ElectionState> _open = new(StringComparer.Ordinal);

    /// <summary>Those that were open only for a timer, which is forgotten now.</summary>
    private readonly List<string> _done = [];

    /// <summary>The members that may be asked to release whatever they lead.</summary>
    private HashSet<string> _asked = [];
    private ClusterState _seen = ClusterState.Initial;

    /// <summary>The elections to visit, in the order of their names.</summary>
    public IReadOnlyCollection<ElectionState> Of(ClusterState state)
    {
        LookIfChanged(state);
        return _open.Values;
    }

    /// <summary>How many elections each member leads.</summary>
    public IReadOnlyDictionary<string, int> CountLeaderships(ClusterState state)
    {
        LookIfChanged(state);
        return _leaderships;
    }

    /// <summary>An election was visited, and may need nothing more.</summary>
    public void Visited(ElectionState election)
    {
        if (!IsOpen(election))
        {
            _done.Add(election.Name);
        }
    }

    private void LookIfChanged(ClusterState state)
    {
        var changed = state.Elections.FindChanged(_seen.Elections);
        changed.UnionWith(_done);
        _done.Clear();
        if (!ReferenceEquals(state.Members, _seen.Members) && FindAsked(state) is var asked && !asked.SetEquals(_asked))
        {
            _asked = asked;
            changed.UnionWith(_leaders.Keys);
        }

        _seen = state;
        foreach (var name in changed)
        {
            Look(name, state.Elections.GetValueOrDefault(name));
        }
    }

    /// <param name="name">The name of an election.</param>
    /// <param name="election">Null where it was only planned.</param>
    private void Look(string name, ElectionState? election)
    {
        if (_leaders.Remove(name, out var former) && --_leaderships[former] == 0)
        {
            _leaderships.Remove(former);
        }

        if (election?.Leader is { Member: var leader })
        {
            _leaders[name] = leader;
            _leaderships[leader] = _leaderships.GetValueOrDefault(leader) + 1;
        }

        if (election is not null && IsOpen(election))
        {
            _open[name] = election;
        }
        else
        {
            _open.Remove(name);
        }
    }

    private bool IsOpen(ElectionState election) =>
        election.Leader is not { Member: var leader } || _asked.Contains(leader) || HasDeadlines(election) || timers.HasAny(election.Name);

    private static HashSet<string> FindAsked(ClusterState state) =>
        [.. state.Members.Values.Where(member => member.Drained is not null || member.Session?.Unfit is not null).Select(member => member.Name)];

    private static bool HasDeadlines(ElectionState election) =>
        election.HandOver is not null || election.Pause is not null || election.Quarantined.Count > 0 || election.RecentTerms.Length > 0;
}
