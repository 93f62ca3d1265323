namespace Failover.Chaos.Plans;

/// <summary>The faults of each group.</summary>
internal static class FaultCatalog
{
    /// <summary>A kind that is listed twice occurs twice as often. Any change to a list changes the plan of every seed.</summary>
    public static IReadOnlyList<FaultKind> KindsOf(FaultGroup group) => group switch
    {
        FaultGroup.Signals =>
        [
            FaultKind.KillLeader, FaultKind.KillCoordinator, FaultKind.KillLeaderAndCoordinator, FaultKind.KillFollower,
            FaultKind.KillMajority, FaultKind.KillAll, FaultKind.KillWhileStarting, FaultKind.KillLeaderSilently, FaultKind.PauseLeader,
            FaultKind.PauseCoordinator, FaultKind.PauseFollower, FaultKind.PauseMajority, FaultKind.PauseAll, FaultKind.TerminateLeader,
            FaultKind.RollingRestart,
        ],
        FaultGroup.Directories =>
        [
            FaultKind.DamageCopies, FaultKind.DamageCopies, FaultKind.DamageInPlace, FaultKind.DamageInPlace, FaultKind.OldBackup,
            FaultKind.OldBackup, FaultKind.SecondProcess, FaultKind.UnknownSelf, FaultKind.OneMemberTooMany, FaultKind.OneMemberMissing,
            FaultKind.LaterProtocol, FaultKind.Gibberish,
        ],
        FaultGroup.Network =>
        [
            FaultKind.CutLeader, FaultKind.CutCoordinator, FaultKind.CutLink, FaultKind.LeaderHearsNothing, FaultKind.LeaderIsNotHeard,
            FaultKind.Split, FaultKind.CutAll, FaultKind.SlowLeader, FaultKind.LossyNetwork, FaultKind.LeaderHostRefuses,
            FaultKind.CoordinatorHostRefuses, FaultKind.LeaderHostDies, FaultKind.LeaderNameMoves,
        ],
        FaultGroup.Disks =>
        [
            FaultKind.FailingDisk, FaultKind.FailingFlush, FaultKind.FailingCheckpoint, FaultKind.FailingCheckpoint, FaultKind.SlowDisk,
            FaultKind.FullDisk, FaultKind.HungDisk, FaultKind.HungDiskUnderReplica,
        ],
        FaultGroup.Processors =>
        [
            FaultKind.StarveLeader, FaultKind.StarveCoordinator, FaultKind.StarveAll, FaultKind.StutterLeader,
            FaultKind.BlockLeaderPool, FaultKind.BlockCoordinatorPool, FaultKind.BlockAllPools, FaultKind.BlockPoolsPastLease,
            FaultKind.BlockPoolsPastLimit,
        ],
        FaultGroup.Operations =>
        [
            FaultKind.KillLeader, FaultKind.KillCoordinator, FaultKind.KillFollower, FaultKind.KillAll, FaultKind.PauseLeader,
            FaultKind.PauseCoordinator, FaultKind.PauseAll, FaultKind.TerminateLeader,
        ],
        FaultGroup.Steps => [FaultKind.DieAtStep, FaultKind.StallAtStep],
        FaultGroup.Rollouts => [FaultKind.ChangeLease, FaultKind.TwinOfName],
        FaultGroup.Members =>
        [
            FaultKind.ChangeVoters, FaultKind.ChangeVotersKillSubject, FaultKind.ChangeVotersKillLeader,
            FaultKind.ChangeVotersKillCoordinator, FaultKind.ChangeVotersKillAll, FaultKind.ChangeVotersWhileFrozen,
        ],
        FaultGroup.Changes => [FaultKind.DieAtStepOfChange],
        FaultGroup.Load => [FaultKind.BusyMachine],
        _ => throw new ArgumentOutOfRangeException(nameof(group), group, "not a group"),
    };

    public static IReadOnlyList<FaultGroup> GroupsOf(FaultKind kind) =>
        [.. Enum.GetValues<FaultGroup>().Where(group => KindsOf(group).Contains(kind))];
}
