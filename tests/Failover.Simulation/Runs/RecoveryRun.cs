using Failover.Simulation.Engine;
using Failover.Simulation.Faults;
using Failover.Simulation.Model;

namespace Failover.Simulation.Runs;

/// <summary>
/// All voters but one are lost, and an operator recovers the survivor (docs/operations/disaster-recovery.md). Later, one of the others
/// returns with the previous history.
/// </summary>
internal static class RecoveryRun
{
    private const long LostAt = 10_000_000;
    private const long Timeout = 10_000_000;

    private static readonly FaultKind[] Kinds =
    [
        FaultKind.CrashProcess, FaultKind.PowerOff, FaultKind.CrashAtStep, FaultKind.PauseProcess, FaultKind.Isolate, FaultKind.Partition,
        FaultKind.SlowNetwork, FaultKind.SlowApply,
    ];

    /// <summary>Returns the violated invariant, or null.</summary>
    public static InvariantViolation? Run(ulong seed)
    {
        var random = new Prng(seed);
        WorldSettings settings;
        do
        {
            settings = WorldSettings.Draw(random);
        }
        while (settings.Members == 1 || !settings.DriftIsTolerated);

        var world = new World(settings with { Recovers = true, Witness = -1, Policies = [] }, ~seed, new Coverage(), trace: false);
        try
        {
            Run(world, [.. FaultPlan.Draw(settings, random).Where(fault => Kinds.Contains(fault.Kind))]);
            return null;
        }
        catch (InvariantViolation violation)
        {
            return violation;
        }
    }

    private static void Run(World world, Fault[] plan)
    {
        var random = world.Random;
        foreach (var host in world.Hosts)
        {
            world.Scheduler.At(random.Between(0, 500_000), () => world.StartProcess(host));
        }

        new FaultInjector(world, plan).Schedule();
        world.Scheduler.RunUntil(LostAt);
        var survivor = random.Pick(world.Hosts);
        Host[] others = [.. world.Hosts.Where(host => host != survivor)];
        Array.ForEach(others, Lose);

        // The survivor runs without a majority until an operator decides.
        Advance(random.Between(0, 3_000_000));
        Lose(survivor);
        Advance(random.Between(0, 1_000_000));
        world.Recover(survivor);
        Restart(survivor);
        Advance(random.Between(0, 6_000_000));
        Restart(random.Pick(others));

        world.Scheduler.RunUntil(FaultPlan.HealsAt);
        foreach (var host in world.Hosts)
        {
            world.StartProcess(host);
            host.Process?.CrashAfterOutputs = null;
        }

        Advance(Timeout);
        world.History.Finish();
        if (world.Hosts.FirstOrDefault(host => host.Process?.Leaderships.IsHeld("e1", out _) == true) != survivor)
        {
            throw new InvariantViolation("progress", $"{survivor.Member} was recovered, but does not lead");
        }

        void Advance(long time) => world.Scheduler.RunUntil(world.Scheduler.Now + time);

        void Lose(Host host)
        {
            (host.IsLost, host.IsOn) = (true, false);
            host.Process?.Die(silently: true);
        }

        void Restart(Host host)
        {
            host.IsLost = false;
            world.StartProcess(host);
        }
    }
}
