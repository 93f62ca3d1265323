namespace Failover;

/// <summary>Why an election has, or had, no leader.</summary>
public enum VacancyCause
{
    /// <summary>The election is new and has never had a leader.</summary>
    FirstElection,

    /// <summary>The leader's process crashed: its connection closed, and a new one was refused or reached another process.</summary>
    CrashConfirmed,

    /// <summary>The leader did not renew its lease in time.</summary>
    LeaseExpired,

    /// <summary>The leader resigned.</summary>
    Resigned,

    /// <summary>The leadership was handed over on request, or because the member shut down or was drained.</summary>
    HandedOver,

    /// <summary>The leader reported itself unhealthy for longer than the grace period.</summary>
    Unhealthy,

    /// <summary>A leader service failed to start, or failed while it ran.</summary>
    ServiceFailed,

    /// <summary>The leader's member opened a new session after its previous session expired or ended.</summary>
    SessionReplaced,

    /// <summary>The leader's process closed its session gracefully.</summary>
    Goodbye,

    /// <summary>An operator removed the leader.</summary>
    Operator,
}
