namespace Failover.Hosting.Offline;

/// <summary>Whether a member may use a data directory.</summary>
internal enum DirectoryCondition
{
    /// <summary>It may: all that was promised is there.</summary>
    Usable,

    /// <summary>A process has it open now.</summary>
    InUse,

    /// <summary>Nothing is stored there: a member begins anew with it.</summary>
    Empty,

    /// <summary>There is no such directory.</summary>
    Missing,

    /// <summary>It holds other things than a member's data.</summary>
    Foreign,

    /// <summary>Something is damaged, missing, or older than what the member promised: it refuses to start.</summary>
    Unfit,

    /// <summary>A later release wrote it.</summary>
    TooNew,

    /// <summary>The environment (permissions, a link, the temporary directory) prevented the examination; the data may be sound.</summary>
    Refused,
}
