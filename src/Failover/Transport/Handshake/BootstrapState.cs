namespace Failover.Transport;

/// <summary>A member's progress in bootstrapping its cluster. The values are part of the wire format.</summary>
internal enum BootstrapState : byte
{
    /// <summary>The member has not read its data directory yet.</summary>
    Unknown = 0,

    /// <summary>The member has no persisted Raft state, and will adopt a history that another member contributes.</summary>
    New = 1,

    /// <summary>The cluster continues an existing history, which is not yet known to be replicated to a majority.</summary>
    InProgress = 2,

    /// <summary>The cluster has bootstrapped.</summary>
    Complete = 3,
}
