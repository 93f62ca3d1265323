using Failover.Elections;
using Failover.Operations;
using Failover.Shared;

namespace Failover.Administration;

/// <summary>Checks the outcome of an approved drain. It ignores the causes, so every repetition gets the same result. Pure.</summary>
internal static class DrainAftermath
{
    /// <summary>Whether the successor of a drained leader may need approval.</summary>
    public static bool IsGuarded(PromotionPolicy policy) =>
        ApprovalRules.MayRequireApproval(policy) && policy is not { Name: PromotionPolicy.OperatorApprovedName, AutomaticHandover: true };

    /// <summary>
    /// Returns the guarded elections that the member leads or led last. The drain succeeds only if there are none. Those that are paused,
    /// or vacant without a running candidate, do not count.
    /// </summary>
    public static ElectionState[] FindUnmoved(ClusterState state, string member) =>
    [
        .. state.Elections.Values.Where(election => election.Last?.Leader.Member == member
            && IsGuarded(election.Policy)
            && election.Pause is null
            && (!election.IsVacant || election.Candidates.Values.Any(state.IsLive))),
    ];

    /// <summary>Returns the elections that the member keeps leading although it is drained, under any policy.</summary>
    public static ElectionState[] FindKept(ClusterState state, string member) =>
    [
        .. state.Elections.Values.Where(election => election.Leader?.Member == member
            && election.HandOver is null
            && (election.Pause is not null || !HasSuccessor(state, election, member))),
    ];

    /// <summary>Whether an unmoved election of a drained member may still move, or be removed, without a further command.</summary>
    public static bool IsMoving(ClusterState state, ElectionState election, string member) =>
        HasLeftKey(election, member)
        || election.HandOver is not null
        || (election.Request is null && HasSuccessor(state, election, member));

    /// <summary>Whether the member has left a key, as all members do, at different times, when the key is deleted.</summary>
    public static bool HasLeftKey(ElectionState election, string member) =>
        NameSyntax.GroupOf(election.Name) is not null && !election.Candidates.ContainsKey(member);

    public static bool HasSuccessor(ClusterState state, ElectionState election, string member) =>
        MovePlanner.FindSuccessors(state, election).Any(successor => successor != member);
}
