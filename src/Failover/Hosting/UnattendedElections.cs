using Failover.Elections;
using Failover.Promotion;
using Failover.Sessions;

namespace Failover.Hosting;

/// <summary>Finds the elections that must not wait for the health checks of a starting member (docs/design/coordinator.md).</summary>
internal static class UnattendedElections
{
    /// <summary>Returns a vacant election of this process that is new, was vacated as planned, or has no eligible candidate.</summary>
    public static ElectionState? Find(ClusterState state, MemberSettings self)
    {
        // Until its session is in the state, the process is replaying history.
        if (state.SessionOf(self.Member)?.Process != self.Process)
        {
            return null;
        }

        return state.Elections.Values.FirstOrDefault(election =>
            election.IsVacant
            && election.Candidates.GetValueOrDefault(self.Member)?.Process == self.Process
            && (election.Term == 0 || AwaitsPlannedSuccessor(election) || !HasEligibleCandidate(state, election)));
    }

    private static bool AwaitsPlannedSuccessor(ElectionState election)
    {
        // A pause can last for days, during which every starting member would be eligible for its other elections.
        if (election.HasUnplannedVacancy || election.Pause is not null)
        {
            return false;
        }

        // Every handover is vacant while a custom policy decides, and a cold replica must not overtake a healthy standby meanwhile.
        return PromotionRules.IsBuiltIn(election.Policy) || election.Request is not null;
    }

    private static bool HasEligibleCandidate(ClusterState state, ElectionState election) =>
        election.Candidates.Values.Where(state.IsLive).Any(candidate => Eligibility.Check(state, election, candidate.Member) is null);
}
