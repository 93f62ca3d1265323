namespace Failover.Membership;

/// <summary>Whether a member may use a data directory.</summary>
internal enum DirectoryCondition
{
    /// <summary>All persisted Raft state is intact.</summary>
    Usable,

    /// <summary>A process has it open now.</summary>
    InUse,

    /// <summary>Nothing is stored, so a member would initialize it.</summary>
    Empty,

    /// <summary>There is no such directory.</summary>
    Missing,

    /// <summary>It contains files other than a member's data.</summary>
    Foreign,

    /// <summary>Data is damaged, missing or rolled back, so the member would fail to start.</summary>
    Unfit,

    /// <summary>A later release wrote it.</summary>
    TooNew,

    /// <summary>The environment (permissions, a link, the temporary directory) prevented the examination; the data may be sound.</summary>
    Refused,
}
