namespace Failover.Operations;

/// <summary>A leader service that still runs <c>StopTimeout</c> after it failed or was asked to stop. Immutable.</summary>
public sealed record StuckService
{
    /// <summary>The name of the member that runs the service.</summary>
    public required string Member { get; init; }

    /// <summary>The name of the election.</summary>
    public required string Election { get; init; }

    /// <summary>The name of the application's class.</summary>
    public required string Service { get; init; }

    /// <summary>The term in which the service was started.</summary>
    public required long Term { get; init; }

    /// <summary>When the service became stuck, by the member's wall clock.</summary>
    public required DateTimeOffset Since { get; init; }

    /// <summary>Whether the member still leads in that term. If so, no successor can start. If not, their work can overlap.</summary>
    public bool HoldsLeadership { get; init; }

    /// <summary>
    /// Whether it has been stuck for long enough to notify an operator: for the coordinator's <c>Alerts:NobodyLeadsFor</c>, and for at
    /// least ten minutes in a healthy member's planned stop. A service for which <c>StuckServiceAction</c> stops the host
    /// is overdue at once.
    /// </summary>
    public bool IsOverdue { get; init; }

    /// <summary>How many services are stuck on that member, including those that are not listed.</summary>
    public int CountOnMember { get; init; }
}
