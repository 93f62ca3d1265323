using Failover.Elections;

namespace Failover.Coordination.Members;

/// <summary>Lets the policy of an election follow the members' settings, once every member has announced the same (docs/design/coordinator.md).</summary>
internal sealed class PolicySettings(TermContext context, MemberReports reports)
{
    /// <summary>Whether all that was announced is in the log, and no policy has to follow it. Elections are many, and this is rare.</summary>
    private bool _isSettled;

    /// <summary>A member has announced its settings, or a policy was changed.</summary>
    public void Look() => _isSettled = false;

    public void Follow(EntryPlan plan)
    {
        if (_isSettled || reports.HasWaitingEnrolments || !HasEveryMemberEnrolled(plan.State))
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
                plan.Add(Change(election, configured.Policy));
            }
        }

        _isSettled = plan.IsEmpty;
    }

    /// <summary>A member that is away may come back with other settings, and says nothing of them until then.</summary>
    private bool HasEveryMemberEnrolled(ClusterState state) => context.Voters.All(
        member => state.SessionOf(member) is { } session && context.Links.Of(session.Id) is { HasEnrolled: true });

    private static Command.ChangePolicy Change(ElectionState election, PromotionPolicy policy)
    {
        var by = new OperatorNote(
            "settings", "every member is configured so", $"settings-{election.Name}-{election.PolicyRevision}", OperatorNote.Application);
        return new Command.ChangePolicy(election.Name, policy, by) { ExpectedRevision = election.PolicyRevision, FollowsSettings = true };
    }
}
