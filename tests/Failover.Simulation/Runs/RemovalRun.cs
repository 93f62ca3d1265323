using Failover.Simulation.Engine;
using Failover.Simulation.Faults;
using Failover.Simulation.Model;

namespace Failover.Simulation.Runs;

/// <summary>
/// Under the usual faults, rolling restarts drop the last election from the application and add it again, while an operator keeps trying
/// to remove it.
/// </summary>
internal static class RemovalRun
{
    private const long DeploymentInterval = 6_000_000;
    private const long Timeout = 10_000_000;

    /// <summary>Returns the violated invariant, or null.</summary>
    public static InvariantViolation? Run(ulong seed, Coverage coverage)
    {
        var random = new Prng(seed);
        var settings = WorldSettings.Draw(random) with { Removes = true, Witness = -1, Joined = (int)(seed % 3) };
        var world = new World(settings, ~seed, coverage, trace: false);
        try
        {
            Run(world, new FaultInjector(world, FaultPlan.Draw(settings, random)));
            return null;
        }
        catch (InvariantViolation violation)
        {
            return violation;
        }
    }

    private static void Run(World world, FaultInjector injector)
    {
        var (random, election) = (world.Random, $"e{world.Settings.Elections}");
        foreach (var host in world.AllHosts)
        {
            world.Scheduler.At(random.Between(0, 500_000), () => world.StartProcess(host));
        }

        injector.Schedule();
        for (var deployment = 1; deployment <= 4; deployment++)
        {
            Deploy(world, deployment * DeploymentInterval, dropped: deployment % 2 == 1 ? election : null);
        }

        for (var at = 0L; at < FaultPlan.Length; at += random.Between(1_000, 600_000))
        {
            var command = new OperatorCommand.RemoveElection(election, new OperatorNote("ann", "unused", $"remove-{at}", "password"));
            var host = random.Pick(world.Hosts);
            world.Scheduler.At(at, () =>
            {
                var process = host.Process;
                process?.Post(_ => process.Session.Submit(command));
            });
        }

        world.Scheduler.RunUntil(FaultPlan.HealsAt);
        injector.Heal();
        world.Scheduler.RunUntil(FaultPlan.HealsAt + Timeout);
        world.History.Finish();
        if (!world.Processes.Any(process => process.Leaderships.IsHeld(election, out _)))
        {
            throw new InvariantViolation("progress", $"{election} has no leader after it was deployed again");
        }
    }

    private static void Deploy(World world, long at, string? dropped)
    {
        world.Scheduler.At(at, () => world.DroppedElection = dropped);
        foreach (var host in world.AllHosts)
        {
            var stop = at + world.Random.Between(1, 700_000);
            world.Scheduler.At(stop, () => host.Process?.Die(silently: false));
            world.Scheduler.At(stop + world.Random.Between(1_000, 200_000), () => world.StartProcess(host));
        }
    }
}
