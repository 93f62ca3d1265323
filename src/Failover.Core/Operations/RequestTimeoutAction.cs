namespace Failover.Operations;

/// <summary>What happens when a promotion request times out.</summary>
public enum RequestTimeoutAction
{
    /// <summary>The request stays open, and an alert is raised through the log, a metric and an event.</summary>
    Escalate,

    /// <summary>
    /// The request is withdrawn. The election has no leader until an operator promotes a member or another candidate becomes available.
    /// </summary>
    Withdraw,

    /// <summary>The proposed candidate is promoted.</summary>
    Promote,
}
