namespace Failover.Coordination.Vacancies;

/// <summary>Why a promotion request needs a new revision.</summary>
internal enum RevisionCause
{
    None,
    ApprovalsNeeded,

    /// <summary>The proposed candidate was lost or outranked, or there is a candidate again.</summary>
    ProposedCandidate,

    /// <summary>A member that an operator has approved is ineligible, or has another session.</summary>
    ApprovedCandidate,

    /// <summary>A candidate has a new session, and the request has no approval to lose.</summary>
    NewSession,

    /// <summary>The policy has another reason to require approval.</summary>
    Why,
    OldLeader,
}
