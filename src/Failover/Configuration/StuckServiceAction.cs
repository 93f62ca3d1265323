namespace Failover;

/// <summary>What happens when a leader service does not stop after leadership is lost.</summary>
public enum StuckServiceAction
{
    /// <summary>
    /// The event is logged as critical and counted. The service may run alongside the next leader's, so rely on the fencing token.
    /// </summary>
    Report,

    /// <summary>
    /// The process terminates without cleanup before another member can be promoted. The service has half of
    /// <see cref="FailoverOptions.LeaseSafetyMargin"/> to stop, or no time if the process was paused for longer.
    /// </summary>
    TerminateProcess,
}
