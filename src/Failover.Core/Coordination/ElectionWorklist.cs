using Failover.Elections;
using Failover.Sessions;

namespace Failover.Coordination;

/// <summary>The elections that may need work. Most elections have a leader and are idle, so the coordinator never visits them.</summary>
internal sealed class ElectionWorklist
{
    /// <summary>Has every election that needs work. One whose last timer was removed stays until its next visit.</summary>
    private readonly SortedDictionary<string, ElectionState> _elections = new(StringComparer.Ordinal);

    /// <summary>The elections that needed no more work after their visit. They cannot be removed while the list is enumerated.</summary>
    private readonly List<string> _done = [];

    /// <summary>Drained or unhealthy members, which may be asked to release their leaderships.</summary>
    private HashSet<string> _mustRelease = [];

    /// <summary>The timers of the current Raft term, or null while this member is not the coordinator.</summary>
    public Timers? Timers { get; set; }

    /// <summary>The elections to visit, ordered by name.</summary>
    public IReadOnlyCollection<ElectionState> Elections => _elections.Values;

    /// <summary>Marks a visited election for <see cref="RemoveDone"/> if it needs no more work.</summary>
    public void Visited(ElectionState election)
    {
        if (!NeedsWork(election))
        {
            _done.Add(election.Name);
        }
    }

    /// <summary>Removes the marked elections, except those that need work again.</summary>
    public void RemoveDone()
    {
        foreach (var name in _done)
        {
            Update(name, _elections.GetValueOrDefault(name));
        }

        _done.Clear();
    }

    /// <summary>Handles a changed election. It is null if it was removed, or was planned but never committed.</summary>
    public void Update(string name, ElectionState? election)
    {
        if (election is not null && NeedsWork(election))
        {
            _elections[name] = election;
        }
        else
        {
            _elections.Remove(name);
        }
    }

    /// <summary>Updates the leaderships of the members whose drain or unhealthy period has begun or ended.</summary>
    public void UpdateMembers(ClusterState state)
    {
        var changed = _mustRelease;
        _mustRelease = [.. state.Members.Values.Where(MustRelease).Select(member => member.Name)];
        changed.SymmetricExceptWith(_mustRelease);
        if (changed.Count == 0)
        {
            return;
        }

        foreach (var election in state.Elections.Values)
        {
            if (election.Leader is { } leader && changed.Contains(leader.Member))
            {
                Update(election.Name, election);
            }
        }
    }

    private bool NeedsWork(ElectionState election) =>
        election.Leader is not { } leader
        || _mustRelease.Contains(leader.Member)
        || HasDeadlines(election)
        || (Timers is not null && Timers.HasAny(election.Name));

    private static bool MustRelease(MemberState member) => member.Drained is not null || member.Session?.Unfit is not null;

    private static bool HasDeadlines(ElectionState election) =>
        election.HandOver is not null || election.Pause is not null || election.Quarantined.Count > 0 || election.RecentTerms.Length > 0;
}
