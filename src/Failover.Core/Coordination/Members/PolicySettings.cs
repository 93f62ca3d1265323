using Failover.Elections;

namespace Failover.Coordination.Members;

/// <summary>
/// Updates an election's policy from the settings once all members announce the same policy (docs/design/coordinator.md).
/// </summary>
internal sealed class PolicySettings(
    TermContext context, MemberReports reports, PartitionAdmission partitions, ICandidateTracker candidates)
{
    /// <summary>The elections whose change waits until they have a live leader again.</summary>
    private readonly List<string> _deferred = [];

    /// <summary>
    /// The members for which all policies were last found up to date, or null. Avoids scanning every election for a rare change.
    /// </summary>
    private object? _checkedMembers;

    private ElectionTable _checkedElections = ElectionTable.Empty;

    /// <summary>Whether a configured policy is applied only in part, because a member does not support the latest data format.</summary>
    private bool _awaitsFormat;

    /// <summary>Requests a new check, after a member has announced its settings or a policy has changed.</summary>
    public void Invalidate() => _checkedMembers = null;

    public void Reconcile(EntryPlan plan)
    {
        if (_awaitsFormat && FormatGate.Check(context, plan.State) is (false, null))
        {
            (_awaitsFormat, _checkedMembers) = (false, null);
        }

        if (plan.State.Format >= DataFormat.WithGroups)
        {
            // Joins and leaves are frequent, so only the elections that they have changed are examined.
            var changed = plan.State.Elections.FindChanged(_checkedElections);
            _checkedElections = plan.State.Elections;
            if (changed.Any(name => _checkedElections.TryGetValue(name, out var election) && FindChange(plan.State, election) is not null))
            {
                Invalidate();
            }
        }

        // A member that leaves may be the last one that disagreed.
        var isUpToDate = ReferenceEquals(_checkedMembers, plan.State.Members)
            && _deferred.TrueForAll(name => plan.State.Elections.TryGetValue(name, out var election) && MustKeepPolicy(election));
        if (isUpToDate || reports.HasWaitingRegistrations || partitions.HasWaiting || !HasEveryMemberRegistered(plan.State))
        {
            return;
        }

        Invalidate();
        _deferred.Clear();
        var planned = plan.Count;
        foreach (var election in plan.State.Elections.Values)
        {
            if (plan.IsFull)
            {
                return;
            }

            if (FindChange(plan.State, election) is { } configured)
            {
                Apply(plan, election, configured);
            }
        }

        _checkedMembers = plan.Count == planned ? plan.State.Members : null;
    }

    /// <summary>Returns the policy on which the candidates agree, or null if it is in effect or does not apply.</summary>
    private static PromotionPolicy? FindChange(ClusterState state, ElectionState election) =>
        !election.IsPolicySetByOperator
        && ConfiguredPolicy.Of(state, election) is { ConfiguredOtherwise: [] } configured
        && configured.Policy != election.Policy
            ? configured.Policy
            : null;

    /// <summary>An unresponsive leader may have failed together with a member whose session was closed first.</summary>
    private bool MustKeepPolicy(ElectionState election) => election.Leader is { } leader
        ? ApprovalRules.MayRequireApproval(election.Policy) && candidates.WhyUnavailable(leader) is not null
        : ConfiguredPolicy.AwaitsLeader(election);

    private void Apply(EntryPlan plan, ElectionState election, PromotionPolicy configured)
    {
        if (MustKeepPolicy(election))
        {
            _deferred.Add(election.Name);
            return;
        }

        if (configured.InFormat(plan.State.Format) != configured)
        {
            _awaitsFormat = _awaitsFormat || FormatGate.Check(context, plan.State) is not (false, null);
            if (!_awaitsFormat)
            {
                plan.Add(new Command.RaiseFormat(DataFormat.WithRemovals));
            }
        }

        if (configured.InFormat(plan.State.Format) is var supported && supported != election.Policy)
        {
            plan.Add(Change(plan.State, election, supported));
        }
    }

    /// <summary>
    /// Waits for every voter, because a disconnected one may return with different settings. It also waits for every session, because a
    /// non-voting member loses its candidacies when its session is replaced.
    /// </summary>
    private bool HasEveryMemberRegistered(ClusterState state) =>
        context.Voters.All(member => state.SessionOf(member) is not null)
        && state.Members.Values.All(member => member.Session is not { } open || context.Links.Of(open.Id) is { HasRegistered: true });

    private static Command.ChangePolicy Change(ClusterState state, ElectionState election, PromotionPolicy policy)
    {
        // An election that is created again repeats its revisions, and a repeated key would have no effect.
        var key = $"settings-{election.Name}-{election.PolicyRevision}{(state.LastRemovedTerm > 0 ? $"-{state.LastRemovedTerm}" : "")}";
        var by = new OperatorNote("settings", "all members are configured with this policy", key, OperatorNote.Application);
        return new Command.ChangePolicy(election.Name, policy, by) { ExpectedRevision = election.PolicyRevision, FollowsSettings = true };
    }
}
