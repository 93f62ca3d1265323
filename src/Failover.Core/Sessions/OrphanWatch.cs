using Failover.Elections;
using Failover.Shared;

namespace Failover.Sessions;

/// <summary>
/// Finds the orphans of a group whose complete list of keys this member reads: elections that the list has lacked for a while, and that no
/// running member has joined. A read examines only the elections that the list lacks, so an unchanged list costs nothing.
/// </summary>
internal sealed class OrphanWatch(Candidacies candidacies)
{
    /// <summary>For each such group, the elections that this member has not joined, with the time of the first read since then.</summary>
    private readonly Dictionary<string, Dictionary<string, TimeSpan?>> _unlisted = [];

    /// <summary>Call it when the election has changed in the state, or was joined or left.</summary>
    public void Update(ClusterState state, string election)
    {
        if (NameSyntax.GroupOf(election) is not { } group || !_unlisted.TryGetValue(group, out var unlisted))
        {
            return;
        }

        if (candidacies.Find(election) is null && state.Elections.ContainsKey(election))
        {
            unlisted.TryAdd(election, null);
        }
        else
        {
            unlisted.Remove(election);
        }
    }

    /// <summary>Records a successful read, whose keys this member has joined.</summary>
    public void RecordRead(ClusterState state, string group, TimeSpan now)
    {
        if (_unlisted.TryAdd(group, []))
        {
            foreach (var election in state.Elections.Keys)
            {
                Update(state, election);
            }
        }

        var unlisted = _unlisted[group];
        foreach (var election in unlisted.Keys.Where(election => unlisted[election] is null).ToArray())
        {
            unlisted[election] = now;
        }
    }

    /// <summary>Returns the orphans that all reads since the given time have lacked, unless they are already being left.</summary>
    public string[] FindOrphans(ClusterState state, string group, TimeSpan unlistedSince) =>
    [
        .. _unlisted[group]
            .Where(pair => pair.Value <= unlistedSince)
            .Select(pair => pair.Key)
            .Where(election => GroupRules.IsUnclaimed(state, election) && !candidacies.Leaving.Contains(election)),
    ];
}
