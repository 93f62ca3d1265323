namespace Failover;

/// <summary>Which operator commands the cluster accepts through non-voting members.</summary>
public enum NonVoterCommands
{
    /// <summary>All commands, including membership changes.</summary>
    All,

    /// <summary>All commands except those that add, remove, replace or move a voter.</summary>
    ExceptMembershipChanges,

    /// <summary>No commands. A non-voting member can still resign or hand over a leadership that it holds.</summary>
    None,
}
