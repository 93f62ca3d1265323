using Failover.Chaos.Plans;
using Failover.Chaos.Rounds;

namespace Failover.Chaos.Faults;

/// <summary>Creates the nemesis for each fault group.</summary>
internal static class Nemeses
{
    public static async Task<INemesis> CreateAsync(RoundSettings round, int size, Random random) => round.Group switch
    {
        FaultGroup.Signals => new SignalNemesis(awaitsSuccessor: round.OnlyFault is not null),
        FaultGroup.Directories => new DirectoryNemesis(),
        FaultGroup.Network => new NetworkNemesis(await MemberNetwork.CreateAsync(size), leaseExpiryOnly: random.Next(2) == 0),
        FaultGroup.Disks => await DiskNemesis.CreateAsync(size),
        FaultGroup.Processors => new CpuNemesis(),
        FaultGroup.Operations => new OperationNemesis(),
        FaultGroup.Steps => new StepNemesis(random.Next(), isOnlyFault: round.OnlyFault is not null),
        FaultGroup.Rollouts => new RolloutNemesis(),
        FaultGroup.Members => new MemberNemesis(),
        FaultGroup.Changes => new ChangeNemesis(random.Next()),
        FaultGroup.Load => new LoadNemesis(round.Length),
        _ => throw new ArgumentOutOfRangeException(nameof(round), round.Group, "not a group"),
    };

    /// <summary>Returns why a group, or the given fault of it, cannot run here, or null if it can.</summary>
    public static string? SkipReason(FaultGroup group, FaultKind? fault = null) => group switch
    {
        FaultGroup.Network => MemberNetwork.SkipReason(),
        FaultGroup.Disks => DiskNemesis.SkipReason(fault),
        FaultGroup.Load => CpuTime.SkipReason(),
        _ => null,
    };
}
