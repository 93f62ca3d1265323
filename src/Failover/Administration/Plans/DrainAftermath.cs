using Failover.Elections;
using Failover.Shared;

namespace Failover.Administration;

/// <summary>Determines what a drain has done to the elections that no approved handover moved before it. Pure.</summary>
internal static class DrainAftermath
{
    /// <summary>Whether the election has no leader because its last leader was drained, and may need approval to get one.</summary>
    public static bool IsReleased(ElectionState election, string member) =>
        election is { IsVacant: true, IsAbandoned: false, Cause: VacancyCause.HandedOver }
        && ApprovalRules.MayRequireApproval(election.Policy)
        && PlanTexts.IsDrainRelease(election.Reason, member);

    /// <summary>Whether the drained member must still release an election that may then need approval.</summary>
    public static bool IsToBeReleased(ElectionState election, string member) =>
        election is { Pause: null, IsForced: false }
        && election.Leader?.Member == member
        && ApprovalRules.MayRequireApproval(election.Policy);

    public static bool HasSuccessor(ClusterState state, ElectionState election, string member) =>
        MovePlanner.FindSuccessors(state, election).Any(successor => successor != member);

    /// <summary>Returns the elections that the drain has left without a leader, or will as soon as their services have stopped.</summary>
    public static string[] FindVacancies(ClusterState state, PlanScope scope)
    {
        var member = scope.Drained!;
        var pending = OperatorRules.LeftVacantBy(state, member).Select(name => state.Elections[name])
            .Where(election => election.HandOver is null && IsToBeReleased(election, member) && HasSuccessor(state, election, member));
        var released = state.Elections.Values.Where(election => IsReleased(election, member));
        var resigned = StoredPlans.FindBegun(state, scope).Where(name => !state.Elections[name].IsAbandoned);
        return [.. pending.Concat(released).Select(election => election.Name).Union(resigned).Order(StringComparer.Ordinal)];
    }
}
