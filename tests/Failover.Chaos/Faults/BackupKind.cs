namespace Failover.Chaos.Faults;

/// <summary>What replaces a data directory.</summary>
internal enum BackupKind
{
    /// <summary>A copy taken while the member was stopped.</summary>
    WhileStopped,

    /// <summary>A point-in-time copy of a running member's directory.</summary>
    WhileRunning,

    /// <summary>An empty directory.</summary>
    None,
}
