namespace Failover.Chaos.Plans;

internal enum FaultKind
{
    /// <summary>SIGKILL of the leader.</summary>
    KillLeader,

    /// <summary>SIGKILL of the coordinator.</summary>
    KillCoordinator,

    /// <summary>SIGKILL of the leader and the coordinator at once.</summary>
    KillLeaderAndCoordinator,

    /// <summary>SIGKILL of a member that is neither leader nor coordinator.</summary>
    KillFollower,

    /// <summary>SIGKILL of more than half of the members.</summary>
    KillMajority,

    /// <summary>SIGKILL of all members.</summary>
    KillAll,

    /// <summary>SIGKILL of the leader, and of the same member again while it starts.</summary>
    KillWhileStarting,

    /// <summary>SIGKILL of the leader, whose address then accepts connections but never responds.</summary>
    KillLeaderSilently,

    /// <summary>SIGSTOP of the leader, then SIGCONT.</summary>
    PauseLeader,

    /// <summary>SIGSTOP of the coordinator, then SIGCONT.</summary>
    PauseCoordinator,

    /// <summary>SIGSTOP of a member that is neither leader nor coordinator, then SIGCONT.</summary>
    PauseFollower,

    /// <summary>SIGSTOP of more than half of the members, then SIGCONT.</summary>
    PauseMajority,

    /// <summary>SIGSTOP of all members, then SIGCONT.</summary>
    PauseAll,

    /// <summary>SIGTERM of the leader.</summary>
    TerminateLeader,

    /// <summary>SIGTERM of every member, one after the other.</summary>
    RollingRestart,

    /// <summary>Copies of a killed member's data directory are damaged, and each is opened by an isolated process.</summary>
    DamageCopies,

    /// <summary>A killed member's data directory is damaged before the member rejoins the cluster.</summary>
    DamageInPlace,

    /// <summary>A killed member's data directory is replaced by a copy of it from before the coordinator changed, or emptied.</summary>
    OldBackup,

    /// <summary>A second process on the data directory of a running member.</summary>
    SecondProcess,

    /// <summary>A member started under a name that is not in its voter set.</summary>
    UnknownSelf,

    /// <summary>A member started with an extra voter in its configuration.</summary>
    OneMemberTooMany,

    /// <summary>A member started with a peer missing from its configuration.</summary>
    OneMemberMissing,

    /// <summary>A connection that uses a later protocol version.</summary>
    LaterProtocol,

    /// <summary>Connections that send invalid data.</summary>
    Gibberish,

    /// <summary>The leader's host is partitioned from all others.</summary>
    CutLeader,

    /// <summary>The coordinator's host is partitioned from all others.</summary>
    CutCoordinator,

    /// <summary>The link between the leader and the coordinator is down. Both can reach the other members.</summary>
    CutLink,

    /// <summary>The leader's incoming packets are dropped.</summary>
    LeaderHearsNothing,

    /// <summary>The leader's outgoing packets are dropped.</summary>
    LeaderIsNotHeard,

    /// <summary>A minority that includes the leader is partitioned from the other members.</summary>
    Split,

    /// <summary>Every host is partitioned from all others.</summary>
    CutAll,

    /// <summary>The leader's outgoing bandwidth is limited, and packets are queued.</summary>
    SlowLeader,

    /// <summary>Every host drops some incoming packets.</summary>
    LossyNetwork,

    /// <summary>The leader's host resets connections to its cluster port while the member keeps running.</summary>
    LeaderHostRefuses,

    /// <summary>The coordinator's host resets connections to its cluster port while the member keeps running.</summary>
    CoordinatorHostRefuses,

    /// <summary>The leader is killed and its host becomes unreachable, so connections time out instead of being refused.</summary>
    LeaderHostDies,

    /// <summary>The running leader's name resolves to an address that refuses connections, and the coordinator is killed.</summary>
    LeaderNameMoves,

    /// <summary>The disk that holds a member's log is full.</summary>
    FullDisk,

    /// <summary>Every write and flush of a member's log fails.</summary>
    FailingDisk,

    /// <summary>Every flush and write-through of a member's log fails. Buffered writes appear to succeed.</summary>
    FailingFlush,

    /// <summary>A single write or flush of DotNext's checkpoint fails. Most of these run in the background, unobserved.</summary>
    FailingCheckpoint,

    /// <summary>Every write and flush of a member's log is delayed.</summary>
    SlowDisk,

    /// <summary>No write or flush of a voter's log returns, and that voter is promoted.</summary>
    HungDisk,

    /// <summary>The same hang, while a non-voting member that follows that voter is promoted.</summary>
    HungDiskUnderReplica,

    /// <summary>The leader is limited to 5 % of a core.</summary>
    StarveLeader,

    /// <summary>The coordinator is limited to 5 % of a core.</summary>
    StarveCoordinator,

    /// <summary>All members share 5 % of a core.</summary>
    StarveAll,

    /// <summary>The leader is repeatedly stopped for a few milliseconds.</summary>
    StutterLeader,

    /// <summary>The leader's thread pool is filled with blocking work.</summary>
    BlockLeaderPool,

    /// <summary>The coordinator's thread pool is filled with blocking work.</summary>
    BlockCoordinatorPool,

    /// <summary>Every member's thread pool is filled with blocking work.</summary>
    BlockAllPools,

    /// <summary>The thread pool of the leader, the coordinator or every member is blocked for longer than a lease: 5 s.</summary>
    BlockPoolsPastLease,

    /// <summary>The same pools are blocked for longer than <c>MaxThreadPoolDelay</c> and a lease together: 20 s.</summary>
    BlockPoolsPastLimit,

    /// <summary>Members are restarted one by one with a different lease duration, and the leader is frozen partway through.</summary>
    ChangeLease,

    /// <summary>A process with an empty data directory runs at one member's address under another member's name.</summary>
    TwinOfName,

    /// <summary>A voter is removed and added again, with no other fault.</summary>
    ChangeVoters,

    /// <summary>The voter being removed and added is killed during each change.</summary>
    ChangeVotersKillSubject,

    /// <summary>The leader is killed in the middle of each change.</summary>
    ChangeVotersKillLeader,

    /// <summary>The coordinator is killed in the middle of each change.</summary>
    ChangeVotersKillCoordinator,

    /// <summary>All members are killed in the middle of each change.</summary>
    ChangeVotersKillAll,

    /// <summary>Another member is frozen from before the first change until after the second.</summary>
    ChangeVotersWhileFrozen,

    /// <summary>The machine is held at 80 % CPU utilization, which delays the members but does not starve them.</summary>
    BusyMachine,

    /// <summary>A member kills itself the n-th time it reaches a failpoint.</summary>
    DieAtStep,

    /// <summary>A member's thread stalls the n-th time it reaches a failpoint.</summary>
    StallAtStep,

    /// <summary>A voter is removed and added again, and members kill themselves at a failpoint of each change.</summary>
    DieAtStepOfChange,
}
