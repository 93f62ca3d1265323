namespace Failover.IntegrationTests.Processes.Starvation;

/// <summary>The cells of the starvation matrix. Unless a cell states otherwise, it has three voters and a non-voting leader.</summary>
internal static class StarvationMatrix
{
    /// <summary>Outlasts a Raft election on a machine that is busy with the start of the next cell.</summary>
    private static readonly TimeSpan LongLease = TimeSpan.FromSeconds(8);

    /// <summary>
    /// Outlasts a change of coordinator while other test projects overload the machine. A single handshake can then take over 2 s.
    /// </summary>
    private static readonly TimeSpan SharedMachineLease = TimeSpan.FromSeconds(16);

    /// <summary>Exceeds the timeout of a non-voting member's poll, which is half a lease.</summary>
    private static readonly TimeSpan SlowPool = TimeSpan.FromSeconds(2.2);

    /// <summary>Lets a member that gets no state forget its coordinator before the cell ends.</summary>
    private static readonly string[] ShortMaxDelay = ["--Failover:MaxThreadPoolDelay=00:00:06"];

    public static IReadOnlyList<StarvationCell> Cells { get; } =
    [
        new("standby, crash", StarvedRole.Standby, Disturbance.LeaderCrashes, StarvationCost.Standby) { IsDefault = true },
        new("standby, handover", StarvedRole.Standby, Disturbance.Handover, StarvationCost.Standby),
        new("standby, handover to it", StarvedRole.Standby, Disturbance.HandoverToStarvedMember, StarvationCost.LeaderOrSuccessor),
        new("standby, second approval", StarvedRole.Standby, Disturbance.SecondApproval, StarvationCost.LeaderOrSuccessor),
        new("all standbys, crash", StarvedRole.AllStandbys, Disturbance.LeaderCrashes, StarvationCost.LeaderOrSuccessor),

        new("leader, nothing", StarvedRole.Leader, Disturbance.Nothing, StarvationCost.NoChange),
        new("leader, handover", StarvedRole.Leader, Disturbance.Handover, StarvationCost.LeaderOrSuccessor),
        new("leader, reset", StarvedRole.Leader, Disturbance.LeaderConnectionReset, StarvationCost.LeaderReplaced),
        new("voting leader, beyond the limit", StarvedRole.Leader, Disturbance.Nothing, StarvationCost.LeaderReplaced)
        {
            Leader = LeaderRole.Follower,
            Settings = ["--Failover:MaxThreadPoolDelay=00:00:04"],
        },

        new("slow leader, nothing", StarvedRole.Leader, Disturbance.Nothing, StarvationCost.NoChange)
        {
            PoolDelay = SlowPool,
            Settings = ShortMaxDelay,
            IsDefault = true,
        },

        // A voter closes a connection whose handshake takes 2 s, so this cell has half the delay and half the lease.
        new("slow leader, state reset", StarvedRole.Leader, Disturbance.StateConnectionReset, StarvationCost.NoChange)
        {
            PoolDelay = SlowPool / 2,
            RoundTrip = TimeSpan.FromMilliseconds(16),
            Lease = TimeSpan.FromSeconds(2),
            Settings =
            [
                "--Failover:MaxThreadPoolDelay=00:00:05",
                "--Failover:ElectionTimeoutLower=00:00:00.15",
                "--Failover:ElectionTimeoutUpper=00:00:00.3",
                "--Failover:RequestTimeout=00:00:00.05",
                "--Failover:ConnectTimeout=00:00:00.05",
            ],
        },
        new("slow voting leader, nothing", StarvedRole.Leader, Disturbance.Nothing, StarvationCost.NoChange)
        {
            Leader = LeaderRole.Follower,
            PoolDelay = SlowPool,
            Settings = ShortMaxDelay,
        },
        new("slow coordinator, nothing", StarvedRole.Coordinator, Disturbance.Nothing, StarvationCost.NoChange) { PoolDelay = SlowPool },

        new("coordinator, nothing", StarvedRole.Coordinator, Disturbance.Nothing, StarvationCost.NoChange),
        new("coordinator, crash", StarvedRole.Coordinator, Disturbance.LeaderCrashes, StarvationCost.Coordinator)
        {
            Lease = SharedMachineLease,
            IsDefault = true,
        },
        new("coordinator, handover", StarvedRole.Coordinator, Disturbance.Handover, StarvationCost.Coordinator) { Lease = LongLease },
        new("coordinator, reset", StarvedRole.Coordinator, Disturbance.LeaderConnectionReset, StarvationCost.Coordinator)
        {
            Lease = LongLease,
            NeedsSuccessor = false,
        },

        // The lease must outlast two Raft elections and the resignation between them.
        new("coordinator taking office, five voters", StarvedRole.NextCoordinator, Disturbance.Nothing, StarvationCost.Coordinator)
        {
            Voters = 5,
            RoundTrip = TimeSpan.FromMilliseconds(50),
            Lease = 1.5 * LongLease,
            NeedsFreeCores = true,
            NeedsSuccessor = false,
        },
        new("two of five voters, crash", StarvedRole.CoordinatorAndFollower, Disturbance.LeaderCrashes, StarvationCost.Coordinator)
        {
            Voters = 5,
            Lease = LongLease,
        },

        new("followers, step-down due", StarvedRole.AllFollowers, Disturbance.Nothing, StarvationCost.NoChange)
        {
            Leader = LeaderRole.Coordinator,
        },
        new("followers, crash", StarvedRole.AllFollowers, Disturbance.LeaderCrashes, StarvationCost.Followers),
        new("followers, reset", StarvedRole.AllFollowers, Disturbance.LeaderConnectionReset, StarvationCost.NoChange),

        new("majority, handover", StarvedRole.CoordinatorAndFollower, Disturbance.Handover, StarvationCost.Majority),
        new("majority, reset", StarvedRole.CoordinatorAndFollower, Disturbance.LeaderConnectionReset, StarvationCost.Majority),

        new("all, crash", StarvedRole.All, Disturbance.LeaderCrashes, StarvationCost.Majority),
        new("all, staggered", StarvedRole.All, Disturbance.Nothing, StarvationCost.NoChange) { Stagger = TimeSpan.FromSeconds(1) },

        // Voters measure the round trip every second if it exceeds a quarter of the request timeout.
        new("all, 16 ms apart", StarvedRole.All, Disturbance.Nothing, StarvationCost.NoChange)
        {
            RoundTrip = TimeSpan.FromMilliseconds(16),
            Settings = ["--Failover:RequestTimeout=00:00:00.05"],
        },
        new("all, 200 ms apart", StarvedRole.All, Disturbance.Nothing, StarvationCost.NoChange)
        {
            RoundTrip = TimeSpan.FromMilliseconds(200),
            IsDefault = true,
        },
    ];
}
