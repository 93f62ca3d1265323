namespace Failover.Shared;

/// <summary>The order in which the CLI lists elections, the most urgent first.</summary>
internal enum ElectionUrgency
{
    /// <summary>Its promotion request has timed out.</summary>
    Escalated,

    /// <summary>It has no leader and no request, so it needs more than an approval.</summary>
    Vacant,

    /// <summary>It has no leader, and a request is open.</summary>
    Requested,

    /// <summary>It has a leader, and failing work, a pause, a handover or a policy that differs.</summary>
    Noteworthy,

    /// <summary>It has a leader.</summary>
    None,
}
