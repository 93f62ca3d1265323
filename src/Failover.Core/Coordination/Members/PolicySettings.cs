using Failover.Elections;

namespace Failover.Coordination.Members;

/// <summary>
/// Updates an election's policy from the settings once all members announce the same policy (docs/design/coordinator.md).
/// </summary>
internal sealed class PolicySettings(TermContext context, MemberReports reports, PartitionAdmission partitions)
{
    /// <summary>
    /// Whether all policies are up to date with the announced settings. Avoids scanning every election for a rare change.
    /// </summary>
    private bool _isUpToDate;

    /// <summary>Whether a configured policy is applied only in part, because a member does not support the latest data format.</summary>
    private bool _awaitsFormat;

    /// <summary>Requests a new check, after a member has announced its settings or a policy has changed.</summary>
    public void Invalidate() => _isUpToDate = false;

    public void Reconcile(EntryPlan plan)
    {
        if (_awaitsFormat && FormatGate.Check(context, plan.State) is (false, null))
        {
            (_awaitsFormat, _isUpToDate) = (false, false);
        }

        if (_isUpToDate || reports.HasWaitingRegistrations || partitions.HasWaiting || !HasEveryMemberRegistered(plan.State))
        {
            return;
        }

        foreach (var election in plan.State.Elections.Values.Where(election => !election.IsPolicySetByOperator))
        {
            if (plan.IsFull)
            {
                return;
            }

            if (ConfiguredPolicy.Of(plan.State, election) is { ConfiguredOtherwise: [] } configured && configured.Policy != election.Policy)
            {
                Apply(plan, election, configured.Policy);
            }
        }

        _isUpToDate = plan.IsEmpty;
    }

    private void Apply(EntryPlan plan, ElectionState election, PromotionPolicy configured)
    {
        if (configured.InFormat(plan.State.Format) != configured)
        {
            _awaitsFormat = _awaitsFormat || FormatGate.Check(context, plan.State) is not (false, null);
            if (!_awaitsFormat)
            {
                plan.Add(new Command.RaiseFormat(DataFormat.Latest));
            }
        }

        if (configured.InFormat(plan.State.Format) is var supported && supported != election.Policy)
        {
            plan.Add(Change(election, supported));
        }
    }

    /// <summary>Waits for every voter, because a disconnected one may return with different settings.</summary>
    private bool HasEveryMemberRegistered(ClusterState state) => context.Voters.All(
        member => state.SessionOf(member) is { } session && context.Links.Of(session.Id) is { HasRegistered: true });

    private static Command.ChangePolicy Change(ElectionState election, PromotionPolicy policy)
    {
        var by = new OperatorNote(
            "settings", "every member is configured so", $"settings-{election.Name}-{election.PolicyRevision}", OperatorNote.Application);
        return new Command.ChangePolicy(election.Name, policy, by) { ExpectedRevision = election.PolicyRevision, FollowsSettings = true };
    }
}
