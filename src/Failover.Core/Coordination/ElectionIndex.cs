using Failover.Coordination.Members;
using Failover.Elections;

namespace Failover.Coordination;

/// <summary>
/// What the coordinator must know about all elections, derived from the state. Every voter updates it with each entry, examining only the
/// elections that changed. A new coordinator that had to examine all of them would confirm no renewal until it was done.
/// </summary>
internal sealed class ElectionIndex
{
    // Invariant: these collections describe exactly _state, and the counts have no entry with the value zero.
    private readonly Dictionary<string, int> _leaderships = [];
    private readonly Dictionary<string, int> _proposals = [];
    private readonly SortedDictionary<string, ElectionState> _policyDifferences = new(StringComparer.Ordinal);
    private readonly NameSpellings _spellings = new();
    private readonly ElectionWorklist _worklist = new();

    /// <summary>The state of the last update. It may have been only planned, so the next state need not descend from it.</summary>
    private ClusterState _state = ClusterState.Initial;

    /// <inheritdoc cref="ElectionWorklist.Timers" />
    public void SetTimers(Timers? timers) => _worklist.Timers = timers;

    /// <summary>Returns the elections that may need work, ordered by name.</summary>
    public IReadOnlyCollection<ElectionState> FindWork(ClusterState state)
    {
        Update(state);
        _worklist.RemoveDone();
        return _worklist.Elections;
    }

    /// <inheritdoc cref="ElectionWorklist.Visited" />
    public void Visited(ElectionState election) => _worklist.Visited(election);

    /// <summary>How many elections each member leads.</summary>
    public IReadOnlyDictionary<string, int> CountLeaderships(ClusterState state)
    {
        Update(state);
        return _leaderships;
    }

    /// <summary>How many open promotion requests propose each member.</summary>
    public IReadOnlyDictionary<string, int> CountProposals(ClusterState state)
    {
        Update(state);
        return _proposals;
    }

    /// <summary>Returns the elections whose policy may have to follow the members' settings, ordered by name.</summary>
    public IReadOnlyCollection<ElectionState> FindPolicyDifferences(ClusterState state)
    {
        Update(state);
        return _policyDifferences.Values;
    }

    /// <inheritdoc cref="NameSpellings.Of" />
    public string[] FindSpellings(ClusterState state, string name)
    {
        Update(state);
        return _spellings.Of(state, name);
    }

    /// <inheritdoc cref="NameSpellings.FindAmbiguous" />
    public IEnumerable<string> FindAmbiguousNames(ClusterState state)
    {
        Update(state);
        return _spellings.FindAmbiguous(state);
    }

    /// <summary>Makes the index describe a state, which can be earlier or later than the last one, or only planned.</summary>
    public void Update(ClusterState state)
    {
        var previous = _state;
        _state = state;
        if (!ReferenceEquals(state.Members, previous.Members))
        {
            _worklist.UpdateMembers(state);
        }

        if (ReferenceEquals(state.Elections, previous.Elections))
        {
            return;
        }

        foreach (var name in state.Elections.FindChanged(previous.Elections))
        {
            Update(name, previous.Elections.GetValueOrDefault(name), state.Elections.GetValueOrDefault(name));
        }
    }

    private void Update(string name, ElectionState? before, ElectionState? after)
    {
        MoveCount(_leaderships, before?.Leader?.Member, after?.Leader?.Member);
        MoveCount(_proposals, before?.Request?.Candidate?.Member, after?.Request?.Candidate?.Member);
        _worklist.Update(name, after);
        if (before is null || after is null)
        {
            _spellings.Update(_state, name);
        }

        if (after is not null && PolicySettings.MayNeedChange(after))
        {
            _policyDifferences[name] = after;
        }
        else
        {
            _policyDifferences.Remove(name);
        }
    }

    private static void MoveCount(Dictionary<string, int> counts, string? from, string? to)
    {
        if (from is not null && --counts[from] == 0)
        {
            counts.Remove(from);
        }

        if (to is not null)
        {
            counts[to] = counts.GetValueOrDefault(to) + 1;
        }
    }
}
