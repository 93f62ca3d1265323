using Failover.Elections;
using Failover.Shared;

namespace Failover.Sessions;

/// <summary>The elections that the application wants to lead, and how a state of the cluster differs from that.</summary>
internal sealed class Candidacies(MemberSettings settings)
{
    private readonly Dictionary<string, Registration> _registrations =
        settings.Registrations.ToDictionary(registration => registration.Election);

    private readonly Dictionary<string, PartitionSet> _sets =
        settings.PartitionSets.ToDictionary(set => set.Settings.Election, set => set.ToSet());

    /// <summary>The groups in which the application has declared all its keys, so that an earlier process's are obsolete.</summary>
    private readonly HashSet<string> _declared = [];

    private readonly HashSet<string> _leaving = [];

    /// <summary>The registrations for ordinary elections and for the joined elections of groups.</summary>
    public IEnumerable<Registration> Registrations => _registrations.Values;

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
        return _registrations.TryAdd(registration.Election, registration);
    }

    public void BeginLeave(string election)
    {
        _registrations.Remove(election);
        _leaving.Add(election);
    }

    public void EndLeave(string election) => _leaving.Remove(election);

    /// <summary>Returns false if the group was declared before.</summary>
    public bool Declare(string group) => _declared.Add(group);

    /// <summary>Whether the state lacks a registration of this process.</summary>
    public bool MustJoin(ClusterState state, string election) => _registrations.ContainsKey(election) && !IsRegistered(state, election);

    /// <summary>Whether the state has a candidacy of this member that the application does not want.</summary>
    public bool MustLeave(ClusterState state, string election) =>
        !_registrations.ContainsKey(election)
        && GroupRules.CanLeave(state, election, settings.Member)
        && (IsRegistered(state, election) || _declared.Contains(NameSyntax.GroupOf(election)!));

    /// <summary>Whether a join or a leave of the election would change the state.</summary>
    public bool Differs(ClusterState state, string election) =>
        MustJoin(state, election) || MustLeave(state, election) || (_leaving.Contains(election) && GroupRules.IsUnclaimed(state, election));

    private bool IsRegistered(ClusterState state, string election) =>
        state.Elections.GetValueOrDefault(election)?.Candidates.GetValueOrDefault(settings.Member)?.Process == settings.Process;
}
