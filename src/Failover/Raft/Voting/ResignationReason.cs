namespace Failover.Raft;

/// <summary>Why a member stopped coordinating.</summary>
internal enum ResignationReason
{
    /// <summary>DotNext ended the leadership by itself.</summary>
    Unknown,

    /// <summary>A planned step-down, or a shutdown.</summary>
    Requested,

    NoMajority,

    /// <summary>No voter can connect to this member.</summary>
    Unreachable,

    DriverStalled,

    DiskStalled,

    /// <summary>Another member has a later Raft term.</summary>
    LaterTerm,

    /// <summary>The log was closed, for example because the voter set has changed.</summary>
    Closed,

    /// <summary>The thread pool is starved, and an entry or a connection depends on it.</summary>
    ThreadPoolStarved,
}
