namespace Failover.Coordination.Vacancies;

/// <summary>Why a promotion request needs a new revision.</summary>
internal enum RevisionCause
{
    None,
    ApprovalsNeeded,
    ProposedCandidate,
    EligibleCandidates,

    /// <summary>The policy has another reason to require approval.</summary>
    Why,
    OldLeader,
}
