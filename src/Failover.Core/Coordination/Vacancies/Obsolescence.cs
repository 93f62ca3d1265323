namespace Failover.Coordination.Vacancies;

/// <summary>Why the call of a custom policy or its verdict no longer applies, so that the policy must be called again.</summary>
/// <remarks><see cref="PolicyEvaluation.FindObsolescence"/> determines which reason applies to which verdict.</remarks>
internal enum Obsolescence
{
    /// <summary>The verdict stands, or is still worth waiting for.</summary>
    None,

    /// <summary>The call was about the vacancy after another term.</summary>
    OtherVacancy,

    PolicyChanged,

    /// <summary>A candidate has become eligible or ineligible, or has another session.</summary>
    CandidatesChanged,

    /// <summary>The candidates have another order, even if the only cause is that the load of equal ones has changed.</summary>
    Reordered,

    /// <summary>Priorities, positions or a handover contradict the order that the policy was given.</summary>
    Outranked,

    /// <summary>
    /// The policy required approval, but was given the load of pending calls. The next coordinator could not reproduce that load, and
    /// another reason for the request would void its approvals.
    /// </summary>
    SawPendingLoad,

    /// <summary>
    /// The policy required approval or failed, possibly only because the concurrent calls that promoted held all the connections. The
    /// request stays open during the retry.
    /// </summary>
    MayHaveBeenCrowdedOut,

    /// <summary>The policy promoted the best candidate without counting the load of concurrent calls, which have since promoted.</summary>
    MissedPromotions,

    /// <summary>The best candidate has become starved, and yields to a responsive one, which the policy must check first.</summary>
    BestIsStarved,
}
