namespace Failover.Chaos.Plans;

/// <summary>The category of faults that a round injects.</summary>
internal enum FaultGroup
{
    /// <summary>Processes that are killed, stopped and terminated.</summary>
    Signals,

    /// <summary>Damaged data directories and misconfigured members.</summary>
    Directories,

    /// <summary>Network partitions, delay, packet loss and refused connections.</summary>
    Network,

    /// <summary>Full, failing, slow or hung disks.</summary>
    Disks,

    /// <summary>CPU starvation.</summary>
    Processors,

    /// <summary>Leadership operations while processes are killed and stopped. Their history must be linearizable.</summary>
    Operations,

    /// <summary>Members that die or stall at a failpoint while persisting, acknowledging, applying, snapshotting or handing over.</summary>
    Steps,

    /// <summary>Members whose settings differ from their peers', during a rolling restart or by mistake.</summary>
    Rollouts,

    /// <summary>Voters that are removed and added again while processes are killed and frozen.</summary>
    Members,

    /// <summary>Members that die at a failpoint of a membership change.</summary>
    Changes,

    /// <summary>CPU load without other faults or operators. The leader must not change.</summary>
    Load,
}
