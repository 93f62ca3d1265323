using Failover.Elections;

namespace Failover.Promotion;

/// <summary>Determines from the replicated state which leaderships may be moved for balancing, and to which members. Pure.</summary>
internal static class BalanceRules
{
    /// <summary>Why the election is excluded from balancing regardless of its leader, or null.</summary>
    public static string? WhyExcluded(ClusterState state, ElectionState election) =>
        election.Pause is not null ? "paused"
        : election.HandOver is not null ? "a handover is in progress"
        : election.ChosenBy is { } actor ? $"{actor} chose the leader"
        : !ApprovalRules.MayRequireApproval(election.Policy) || FindAllowed(state, election).Any() ? null
        : election.Policy.Name is PromotionPolicy.OperatorApprovedName or PromotionPolicy.WithinLimitsName ? "promotions require approval"
        : $"the policy '{election.Policy.Name}' chooses the leader";

    /// <summary>
    /// Returns the eligible members with the highest priority, any of which may lead the election. Empty if the leadership must not move.
    /// </summary>
    public static IReadOnlyCollection<string> FindHolders(ClusterState state, ElectionState election)
    {
        if (election.Leader is not { } leader
            || Eligibility.Check(state, election, leader.Member) is not null
            || WhyExcluded(state, election) is not null)
        {
            return [];
        }

        var eligible = FindAllowed(state, election).Append(election.Candidates[leader.Member]).ToArray();
        var highest = eligible.Max(candidate => candidate.Priority);
        return [.. eligible.Where(candidate => candidate.Priority == highest).Select(candidate => candidate.Member)];
    }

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
