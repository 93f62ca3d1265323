using Failover.Sessions;
using Failover.Shared;

namespace Failover.Elections;

/// <summary>Determines whether a member may lead an election, and why not. Shared by ranking, promotion, status and explanations.</summary>
internal static class Eligibility
{
    /// <summary>
    /// Returns why the member cannot lead, or null. Reasons that force can override are checked last, so that they never hide one that it
    /// cannot. Without a tracker, the result depends only on the log.
    /// </summary>
    public static Ineligibility? Check(ClusterState state, ElectionState election, string member, ICandidateTracker? tracker = null)
    {
        if (state.SessionOf(member) is not { } session)
        {
            return new Ineligibility(IneligibilityReason.NoSession);
        }

        if (session.Deposed is not null)
        {
            return new Ineligibility(IneligibilityReason.Deposed);
        }

        if (!election.Candidates.TryGetValue(member, out var candidate))
        {
            return new Ineligibility(IneligibilityReason.NotACandidate);
        }

        // A restarted member may have another partition count or other keys, so the log alone must already exclude it.
        if (session.Process != candidate.Process
            && (state.FindPartition(election.Name) is not null || NameSyntax.GroupOf(election.Name) is not null))
        {
            return new Ineligibility(IneligibilityReason.NotRegistered);
        }

        if (tracker is not null && WhyUnavailable(session, candidate, tracker) is { } unavailable)
        {
            return new Ineligibility(unavailable);
        }

        if (session.Unfit is { } unfit)
        {
            return new Ineligibility(IneligibilityReason.Unfit, unfit);
        }

        if (state.Members[member].Drained is { } by)
        {
            return new Ineligibility(IneligibilityReason.Drained, by.Actor);
        }

        if (election.Quarantined.TryGetValue(member, out var quarantine))
        {
            return new Ineligibility(IneligibilityReason.Quarantined, quarantine.Reason) { Cause = quarantine.Cause };
        }

        return null;
    }

    private static IneligibilityReason? WhyUnavailable(SessionState session, Candidate candidate, ICandidateTracker tracker) =>
        session.Process != candidate.Process ? IneligibilityReason.NotRegistered : tracker.WhyUnavailable(session.Id);
}
