using Failover.Elections;

namespace Failover.Coordination;

/// <summary>
/// Tracks which elections may need work, and how many elections each member leads. Most elections have a leader and are idle, so only those
/// that changed are examined, which keeps thousands of elections cheap.
/// </summary>
internal sealed class ElectionWorklist(Timers timers)
{
    private readonly Dictionary<string, int> _leaderships = [];
    private readonly Dictionary<string, string> _leaders = [];
    private readonly Dictionary<string, int> _proposals = [];
    private readonly Dictionary<string, string> _proposed = [];
    private readonly SortedDictionary<string, ElectionState> _active = new(StringComparer.Ordinal);

    /// <summary>Elections that were on the worklist only for a timer that has since been removed.</summary>
    private readonly List<string> _done = [];

    /// <summary>Drained or unhealthy members, which may be asked to release their leaderships.</summary>
    private HashSet<string> _mustRelease = [];
    private ClusterState _lastState = ClusterState.Initial;

    /// <summary>Returns the elections to visit, ordered by name.</summary>
    public IReadOnlyCollection<ElectionState> Of(ClusterState state)
    {
        Refresh(state);
        return _active.Values;
    }

    /// <summary>How many elections each member leads.</summary>
    public IReadOnlyDictionary<string, int> CountLeaderships(ClusterState state)
    {
        Refresh(state);
        return _leaderships;
    }

    /// <summary>How many open promotion requests propose each member.</summary>
    public IReadOnlyDictionary<string, int> CountProposals(ClusterState state)
    {
        Refresh(state);
        return _proposals;
    }

    /// <summary>Schedules a visited election for removal from the worklist if it needs no more work.</summary>
    public void Visited(ElectionState election)
    {
        if (!NeedsWork(election))
        {
            _done.Add(election.Name);
        }
    }

    private void Refresh(ClusterState state)
    {
        var changed = state.Elections.FindChanged(_lastState.Elections);
        changed.UnionWith(_done);
        _done.Clear();
        if (!ReferenceEquals(state.Members, _lastState.Members)
            && FindMustRelease(state) is var mustRelease && !mustRelease.SetEquals(_mustRelease))
        {
            _mustRelease = mustRelease;
            changed.UnionWith(_leaders.Keys);
        }

        _lastState = state;
        foreach (var name in changed)
        {
            Update(name, state.Elections.GetValueOrDefault(name));
        }
    }

    /// <summary>Updates the worklist for one election. The election is null if it was planned but never committed.</summary>
    private void Update(string name, ElectionState? election)
    {
        Recount(_leaders, _leaderships, name, election?.Leader?.Member);
        Recount(_proposed, _proposals, name, election?.Request?.Candidate?.Member);
        if (election is not null && NeedsWork(election))
        {
            _active[name] = election;
        }
        else
        {
            _active.Remove(name);
        }
    }

    private static void Recount(Dictionary<string, string> members, Dictionary<string, int> counts, string election, string? member)
    {
        if (members.Remove(election, out var former) && --counts[former] == 0)
        {
            counts.Remove(former);
        }

        if (member is not null)
        {
            members[election] = member;
            counts[member] = counts.GetValueOrDefault(member) + 1;
        }
    }

    private bool NeedsWork(ElectionState election) => election.Leader is not { Member: var leader }
        || _mustRelease.Contains(leader) || HasDeadlines(election) || timers.HasAny(election.Name);

    private static HashSet<string> FindMustRelease(ClusterState state) =>
        [.. state.Members.Values.Where(member => member is { Drained: not null } or { Session.Unfit: not null }).Select(item => item.Name)];

    private static bool HasDeadlines(ElectionState election) =>
        election.HandOver is not null || election.Pause is not null || election.Quarantined.Count > 0 || election.RecentTerms.Length > 0;
}
