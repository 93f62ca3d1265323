namespace Failover.Raft;

/// <summary>The result of one request for a vote or pre-vote. The values of the denials are part of the wire format.</summary>
internal enum VoteResult
{
    Granted = -1,

    /// <summary>Denied without a reason.</summary>
    Denied = 0,

    /// <summary>The voter has recently received a message from a coordinator, or is one.</summary>
    CoordinatorAlive = 1,

    /// <summary>The voter's own campaign for the same Raft term has priority.</summary>
    OwnCampaign = 2,

    AlreadyVoted = 3,

    /// <summary>The candidate's log is not as up to date as the voter's.</summary>
    LogBehind = 4,

    /// <summary>The voter knows a later Raft term.</summary>
    StaleTerm = 5,

    /// <summary>The candidate has no connection to the voter.</summary>
    Unreachable = 6,

    /// <summary>No valid response arrived in time.</summary>
    NoResponse = 7,
}
