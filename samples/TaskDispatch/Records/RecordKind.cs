namespace TaskDispatch.Records;

/// <summary>The type of a line in a member's record.</summary>
public enum RecordKind
{
    /// <summary>The process started.</summary>
    Started,

    /// <summary>The process saw a new leader, or a vacancy.</summary>
    LeaderSeen,

    /// <summary>The leader service started.</summary>
    LeadershipBegan,

    /// <summary>The leader service stopped.</summary>
    LeadershipEnded,

    /// <summary>The database accepted a write from the leader.</summary>
    Act,

    /// <summary>The database rejected a write because its term was stale.</summary>
    Refused,

    /// <summary>A task was enqueued, and the database acknowledged it.</summary>
    Enqueued,

    /// <summary>The leader's lease was renewed.</summary>
    LeaseRenewed,

    /// <summary>Failover logged a step of a Raft election.</summary>
    Raft,
}
