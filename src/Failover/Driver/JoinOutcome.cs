namespace Failover.Driver;

/// <summary>Why a join stopped waiting for the cluster.</summary>
internal enum JoinOutcome
{
    /// <summary>The applied state has the candidacy.</summary>
    Recorded,

    /// <summary>The member has no session, the cluster awaits an upgrade, or a leave has overtaken the join.</summary>
    NotRecorded,

    /// <summary>The coordinator has rejected the registration.</summary>
    Rejected,
}
