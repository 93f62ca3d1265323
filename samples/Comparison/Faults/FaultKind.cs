using System.Text.Json.Serialization;

namespace Comparison.Faults;

/// <summary>The faults that can be injected. Each lasts for a given duration.</summary>
internal enum FaultKind
{
    /// <summary>Kills the leader and restarts it afterwards.</summary>
    [JsonStringEnumMemberName("kill-leader")]
    KillLeader,

    /// <summary>Freezes the leader.</summary>
    [JsonStringEnumMemberName("hang-leader")]
    HangLeader,

    /// <summary>Freezes the leader during a write, while it holds the database's lock.</summary>
    [JsonStringEnumMemberName("hang-writing")]
    HangWriting,

    /// <summary>Partitions the leader from the other members.</summary>
    [JsonStringEnumMemberName("cut-leader")]
    CutLeader,

    /// <summary>Adds packet loss to the leader's links.</summary>
    [JsonStringEnumMemberName("lossy-links")]
    LossyLinks,

    /// <summary>Adds latency to the leader's links.</summary>
    [JsonStringEnumMemberName("slow-links")]
    SlowLinks,

    /// <summary>Repeatedly partitions the current leader for longer than a lease.</summary>
    [JsonStringEnumMemberName("flap-leader")]
    FlapLeader,

    /// <summary>Limits the leader to a tenth of its CPU time.</summary>
    [JsonStringEnumMemberName("overload-leader")]
    OverloadLeader,

    /// <summary>Kills the coordinator and restarts it afterwards.</summary>
    [JsonStringEnumMemberName("kill-coordinator")]
    KillCoordinator,

    /// <summary>Stops the leader gracefully and restarts it afterwards.</summary>
    [JsonStringEnumMemberName("stop-leader")]
    StopLeader,

    /// <summary>Performs a handover, then stops the old leader gracefully and restarts it afterwards.</summary>
    [JsonStringEnumMemberName("hand-over-and-stop")]
    HandOverAndStop,

    /// <summary>Kills all members and restarts them together.</summary>
    [JsonStringEnumMemberName("restart-all")]
    RestartAll,

    /// <summary>Freezes the coordinator.</summary>
    [JsonStringEnumMemberName("hang-coordinator")]
    HangCoordinator,

    /// <summary>Kills every member but the leader, and restarts them one after the other.</summary>
    [JsonStringEnumMemberName("lose-majority")]
    LoseMajority,
}
