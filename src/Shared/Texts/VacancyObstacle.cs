namespace Failover.Shared;

/// <summary>Why a vacancy persists. What an operator can end at once comes first.</summary>
internal enum VacancyObstacle
{
    /// <summary>A promotion request awaits approval.</summary>
    Approval,

    /// <summary>Promotions are paused.</summary>
    Pause,

    /// <summary>A promotion request is open, but the leader service keeps failing, so an approval alone would not help.</summary>
    FailingService,

    /// <summary>Every eligible candidate was rejected, or its request timed out.</summary>
    Rejection,

    /// <summary>No candidate is eligible.</summary>
    NoCandidate,

    /// <summary>A custom policy is waiting, or has not decided yet.</summary>
    CustomPolicy,

    /// <summary>Nothing prevents a promotion; the next leader is being chosen.</summary>
    None,
}
