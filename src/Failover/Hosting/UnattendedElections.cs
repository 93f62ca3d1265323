using Failover.Elections;
using Failover.Sessions;
using Failover.Shared;

namespace Failover.Hosting;

/// <summary>Finds the elections that must not wait for the health checks of a starting member (docs/design/coordinator.md).</summary>
internal static class UnattendedElections
{
    /// <summary>Returns a vacant election of this process that is new, was vacated as planned, or has no eligible candidate.</summary>
    public static ElectionState? Find(ClusterState state, MemberSettings self) => ListVacancies(state, self)
        .FirstOrDefault(election => election.Term == 0 || AwaitsPlannedSuccessor(election) || !HasEligibleCandidate(state, election));

    /// <summary>Returns the elections of this process that were vacated as planned, even if a custom policy is still deciding.</summary>
    public static IEnumerable<ElectionState> ListPlannedVacancies(ClusterState state, MemberSettings self) =>
        ListVacancies(state, self).Where(IsPlanned);

    private static IEnumerable<ElectionState> ListVacancies(ClusterState state, MemberSettings self)
    {
        // Until its session is in the state, the process is replaying history.
        if (state.SessionOf(self.Member)?.Process != self.Process)
        {
            return [];
        }

        return state.Elections.Values
            .Where(election => election.IsVacant && election.Candidates.GetValueOrDefault(self.Member)?.Process == self.Process);
    }

    /// <summary>A pause can last for days, during which every starting member would be eligible for its other elections.</summary>
    private static bool IsPlanned(ElectionState election) => !election.HasUnplannedVacancy && election.Pause is null;

    /// <summary>
    /// Every handover is vacant while a custom policy decides, and a cold replica must not overtake a healthy standby meanwhile.
    /// </summary>
    private static bool AwaitsPlannedSuccessor(ElectionState election) =>
        IsPlanned(election) && (BuiltInPolicies.Contains(election.Policy) || election.Request is not null);

    private static bool HasEligibleCandidate(ClusterState state, ElectionState election) =>
        election.Candidates.Values.Where(state.IsLive).Any(candidate => Eligibility.Check(state, election, candidate.Member) is null);
}
