using Failover.Elections;

namespace Failover.Promotion;

/// <summary>Determines from the replicated state which leaderships may be moved for balancing, and to which members. Pure.</summary>
internal static class BalanceRules
{
    /// <summary>Why the election is excluded from balancing regardless of its leader, or null.</summary>
    public static BalanceExclusionKind? FindExclusion(ClusterState state, ElectionState election) => election switch
    {
        { Pause: not null } => BalanceExclusionKind.Paused,
        { HandOver: not null } => BalanceExclusionKind.HandoverInProgress,

        // Before the operator's choice, because every approved leader counts as one.
        _ when RequiresApproval(state, election) => BalanceExclusionKind.RequiresApproval,
        { ChosenBy: not null } => BalanceExclusionKind.ChosenByOperator,
        _ when IsHeldByPolicy(state, election) => BalanceExclusionKind.CustomPolicy,
        _ => null,
    };

    /// <summary>Describes the result of <see cref="FindExclusion"/>.</summary>
    public static string? WhyExcluded(ClusterState state, ElectionState election) => FindExclusion(state, election) switch
    {
        BalanceExclusionKind.Paused => "paused",
        BalanceExclusionKind.HandoverInProgress => "a handover is in progress",
        BalanceExclusionKind.RequiresApproval => "promotions require approval",
        BalanceExclusionKind.ChosenByOperator => $"{election.ChosenBy} chose the leader",
        BalanceExclusionKind.CustomPolicy => $"the policy '{election.Policy.Name}' chooses the leader",
        _ => null,
    };

    /// <summary>Whether a built-in policy allows no other leader without approval.</summary>
    public static bool RequiresApproval(ClusterState state, ElectionState election) =>
        election.Policy.Name is PromotionPolicy.OperatorApprovedName or PromotionPolicy.WithinLimitsName && IsHeldByPolicy(state, election);

    /// <summary>
    /// Returns the eligible members with the highest priority, any of which may lead the election. Empty if the leadership must not move.
    /// </summary>
    public static IReadOnlyCollection<string> FindHolders(ClusterState state, ElectionState election)
    {
        if (election.Leader is not { } leader
            || Eligibility.Check(state, election, leader.Member) is not null
            || FindExclusion(state, election) is not null)
        {
            return [];
        }

        var eligible = FindAllowed(state, election).Append(election.Candidates[leader.Member]).ToArray();
        var highest = eligible.Max(candidate => candidate.Priority);
        return [.. eligible.Where(candidate => candidate.Priority == highest).Select(candidate => candidate.Member)];
    }

    private static bool IsHeldByPolicy(ClusterState state, ElectionState election) =>
        ApprovalRules.MayRequireApproval(election.Policy) && !FindAllowed(state, election with { HandOver = null }).Any();

    /// <summary>The other eligible candidates that the policy would promote without approval.</summary>
    private static IEnumerable<Candidate> FindAllowed(ClusterState state, ElectionState election)
    {
        // The automatic handover exempts stops and drains, which cannot wait. Balancing is optional.
        var policy = election.Policy.AutomaticHandover ? election.Policy with { AutomaticHandover = false } : election.Policy;
        var released = election with { Leader = null, Cause = VacancyCause.HandedOver, Policy = policy };
        return election.Candidates.Values.Where(candidate =>
            candidate.Member != election.Leader?.Member
            && Eligibility.Check(state, election, candidate.Member) is null
            && state.SessionOf(candidate.Member) is { } session
            && session.Process == candidate.Process
            && ApprovalRules.WhyNotApproved(released, session) is null);
    }
}
