namespace Comparison.Faults;

/// <summary>The faults that can be injected. Each lasts for a given duration.</summary>
internal enum FaultKind
{
    /// <summary>Kills the leader and restarts it afterwards.</summary>
    KillLeader,

    /// <summary>Freezes the leader.</summary>
    HangLeader,

    /// <summary>Freezes the leader during a write, while it holds the database's lock.</summary>
    HangWriting,

    /// <summary>Partitions the leader from the other members.</summary>
    CutLeader,

    /// <summary>Adds packet loss to the leader's links.</summary>
    LossyLinks,

    /// <summary>Adds latency to the leader's links.</summary>
    SlowLinks,

    /// <summary>Repeatedly partitions the current leader for longer than a lease.</summary>
    FlapLeader,

    /// <summary>Limits the leader to a tenth of its CPU time.</summary>
    OverloadLeader,

    /// <summary>Kills the coordinator and restarts it afterwards.</summary>
    KillCoordinator,

    /// <summary>Stops the leader gracefully and restarts it afterwards.</summary>
    StopLeader,

    /// <summary>Performs a handover, then stops the old leader gracefully and restarts it afterwards.</summary>
    HandOverAndStop,

    /// <summary>Kills all members and restarts them together.</summary>
    RestartAll,

    /// <summary>Freezes the coordinator.</summary>
    HangCoordinator,

    /// <summary>Kills every member but the leader, and restarts them one after the other.</summary>
    LoseMajority,
}
