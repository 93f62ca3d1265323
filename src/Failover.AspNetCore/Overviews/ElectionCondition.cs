namespace Failover.AspNetCore.Overviews;

/// <summary>The condition of an election, worst first. Requests precede other vacancies because an operator can end them at once.</summary>
internal enum ElectionCondition
{
    /// <summary>It has no leader, and its promotion request has timed out.</summary>
    Escalated,

    /// <summary>It has no leader, and a promotion request is open.</summary>
    Requested,

    /// <summary>It has no leader and no request.</summary>
    Vacant,

    /// <summary>It has a leader, but its work keeps failing or losing its leader.</summary>
    Failing,

    /// <summary>It has a leader, but promotions are paused.</summary>
    Paused,

    /// <summary>Its leader is releasing it.</summary>
    HandingOver,

    /// <summary>It has a leader.</summary>
    Led,
}
