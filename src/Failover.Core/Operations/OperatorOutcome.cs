namespace Failover.Operations;

/// <summary>The outcome of an operator command.</summary>
public enum OperatorOutcome
{
    /// <summary>The command succeeded.</summary>
    Done,

    /// <summary>A field is missing or invalid. <see cref="OperatorResult.Field"/> identifies it.</summary>
    Invalid,

    /// <summary>The specified election, member or request does not exist.</summary>
    NotFound,

    /// <summary>The command conflicts with the current state or lost a race. The message describes the conflict.</summary>
    Conflict,

    /// <summary>The specified term or revision is out of date. The message gives the current one.</summary>
    Stale,

    /// <summary>The member cannot be promoted. The message gives the reason, and whether a forced promotion would override it.</summary>
    NotEligible,

    /// <summary>No coordinator with a majority was reachable. The command was not executed.</summary>
    Unavailable,

    /// <summary>
    /// No response arrived in time. The command may have taken effect or may still do so; retry with the same idempotency key to find out.
    /// </summary>
    Unknown,
}
