namespace Failover;

/// <summary>What happens when a leader service does not stop.</summary>
/// <remarks>
/// A service is stuck if it still runs <see cref="ElectionOptions.StopTimeout"/> after it failed or was asked to stop. No action ends a
/// healthy member's planned stop, such as a handover, unless a service of that term has failed and has not restarted. A term whose
/// <see cref="ElectionOptions.ProgressTimeout"/> is overdue also counts as failed. A shutdown in progress keeps its time limits.
/// </remarks>
public enum StuckServiceAction
{
    /// <summary>
    /// The stuck service is logged, shown in the status, and sent to the alert receivers. The member keeps the leadership until the service
    /// has stopped. If it loses its lease, the service may run alongside the next leader's, so rely on the fencing token.
    /// </summary>
    Report,

    /// <summary>
    /// The process terminates without cleanup before another member can be promoted. It does so in the cases of <see cref="StopHost"/>, and
    /// if a service outlives the lease. That service has half of <see cref="FailoverOptions.LeaseSafetyMargin"/> to stop, or no time if the
    /// process was paused for longer.
    /// </summary>
    TerminateProcess,

    /// <summary>
    /// The host stops with exit code 1 if a stuck service holds up a leadership, and the member is unhealthy or a service of that term has
    /// failed. The alert receivers are notified, but the exit does not wait for that. If the service outlasts that shutdown, the process is
    /// terminated before a successor can start. In all other cases, this acts as <see cref="Report"/>, so a lost lease never ends a
    /// web application.
    /// </summary>
    StopHost,
}
