namespace Failover.Operations;

/// <summary>The result of probing a member's cluster address.</summary>
public enum Reachability
{
    /// <summary>The address has not been probed.</summary>
    Unknown,

    /// <summary>The member responded.</summary>
    Answers,

    /// <summary>The host refused the connection. Usually nothing listens there, but Windows also refuses if the backlog is full.</summary>
    Refuses,

    /// <summary>There was no response.</summary>
    Silent,
}
