using Failover.Elections;
using Failover.Shared;

namespace Failover.Sessions;

/// <summary>The elections that the application wants to lead, and how a state of the cluster differs from that.</summary>
internal sealed class Candidacies(MemberSettings settings)
{
    private readonly Dictionary<string, Registration> _registrations =
        settings.Registrations.ToDictionary(registration => registration.Election);

    /// <summary>The names in <see cref="_registrations"/>, by <see cref="ScopeOf"/>. No set is empty.</summary>
    private readonly Dictionary<string, HashSet<string>> _scopes = settings.Registrations
        .GroupBy(registration => ScopeOf(registration.Election), registration => registration.Election)
        .ToDictionary(scope => scope.Key, scope => scope.ToHashSet());

    /// <summary>The joined elections of groups that the state lacked in their last <see cref="UpdateMissing"/>.</summary>
    private readonly HashSet<string> _missing =
        [.. settings.Registrations.Select(registration => registration.Election).Where(name => NameSyntax.GroupOf(name) is not null)];

    private readonly Dictionary<string, PartitionSet> _sets =
        settings.PartitionSets.ToDictionary(set => set.Settings.Election, set => set.ToSet());

    /// <summary>The groups whose key list the application has joined, so that an earlier process's other keys are obsolete.</summary>
    private readonly HashSet<string> _groupsWithKeyList = [];

    private readonly HashSet<string> _leaving = [];

    /// <summary>The registrations for ordinary elections and for the joined elections of groups.</summary>
    public IEnumerable<Registration> Registrations => _registrations.Values;

    /// <summary>The registration of each ordinary election, and one of each group.</summary>
    public IEnumerable<Registration> Representatives => _scopes.Values.Select(names => _registrations[names.First()]);

    /// <summary>The joined elections of groups for which the applied state lacks this process's registration.</summary>
    public IReadOnlyCollection<string> Missing => _missing;

    /// <summary>
    /// The leaves that may not have taken effect yet. The state cannot tell, because a non-voting member also loses its candidacies
    /// when its session ends.
    /// </summary>
    public IReadOnlySet<string> Leaving => _leaving;

    public bool Has(string election) => _registrations.ContainsKey(election) || PartitionSet.Find(_sets, election) is not null;

    public Registration? Find(string election) => _registrations.GetValueOrDefault(election);

    /// <summary>Returns false if the election is already joined.</summary>
    public bool Join(Registration registration)
    {
        _leaving.Remove(registration.Election);
        var scope = ScopeOf(registration.Election);
        if (!_scopes.TryGetValue(scope, out var names))
        {
            _scopes[scope] = names = [];
        }

        names.Add(registration.Election);
        return _registrations.TryAdd(registration.Election, registration);
    }

    /// <summary>Call it when an election was joined, or has changed in the applied state.</summary>
    public void UpdateMissing(ClusterState state, string election)
    {
        if (MustJoin(state, election) && NameSyntax.GroupOf(election) is not null)
        {
            _missing.Add(election);
        }
        else
        {
            _missing.Remove(election);
        }
    }

    public void BeginLeave(string election)
    {
        _registrations.Remove(election);
        _missing.Remove(election);
        _leaving.Add(election);
        var scope = ScopeOf(election);
        if (_scopes.TryGetValue(scope, out var names) && names.Remove(election) && names.Count == 0)
        {
            _scopes.Remove(scope);
        }
    }

    public void EndLeave(string election) => _leaving.Remove(election);

    /// <summary>Records that the application has joined its list of the group's keys. Returns false if it had done so before.</summary>
    public bool RecordKeyList(string group) => _groupsWithKeyList.Add(group);

    /// <summary>Whether the state lacks a registration of this process.</summary>
    public bool MustJoin(ClusterState state, string election) => _registrations.ContainsKey(election) && !IsRegistered(state, election);

    /// <summary>Whether the state has a candidacy of this member that the application does not want.</summary>
    public bool MustLeave(ClusterState state, string election) =>
        !_registrations.ContainsKey(election)
        && GroupRules.CanLeave(state, election, settings.Member)
        && (IsRegistered(state, election) || _groupsWithKeyList.Contains(NameSyntax.GroupOf(election)!));

    /// <summary>Whether a join or a leave of the election would change the state.</summary>
    public bool Differs(ClusterState state, string election) =>
        MustJoin(state, election) || MustLeave(state, election) || (_leaving.Contains(election) && GroupRules.IsUnclaimed(state, election));

    /// <summary>The elections of a group share their settings, and an ordinary election has its own.</summary>
    private static string ScopeOf(string election) => NameSyntax.GroupOf(election) is { } group ? NameSyntax.AllOf(group) : election;

    private bool IsRegistered(ClusterState state, string election) =>
        state.Elections.GetValueOrDefault(election)?.Candidates.GetValueOrDefault(settings.Member)?.Process == settings.Process;
}
