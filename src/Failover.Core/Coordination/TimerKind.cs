namespace Failover.Coordination;

/// <summary>The periods that the coordinator times.</summary>
internal enum TimerKind
{
    /// <summary>A new election's wait for its candidates.</summary>
    FirstLeader,

    Quarantine,

    Pause,

    /// <summary>The window in which an automatic promotion counts toward the policy's limit.</summary>
    CountedPromotion,

    /// <summary>The timeout of a handover.</summary>
    HandOver,

    /// <summary>The time that a leader has to release in a forced promotion.</summary>
    ForcedRelease,

    /// <summary>The timeout of a promotion request.</summary>
    Request,

    /// <summary>The minimum time between revisions of a promotion request.</summary>
    RequestRevision,
}
