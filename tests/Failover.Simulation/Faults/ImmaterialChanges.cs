using Failover.Simulation.Engine;
using Failover.Simulation.Model;

namespace Failover.Simulation.Faults;

/// <summary>
/// Changes a cluster of five voters in ways that must not void an approval. They happen one at a time and keep a majority, so that no lease
/// expires and no session opens. The spared processes may stall, but never stop.
/// </summary>
internal sealed class ImmaterialChanges(World world, Prng random, IReadOnlyCollection<MemberProcess> spared)
{
    private const long Second = 1_000_000;

    /// <summary>All members follow one stream, so the latest report is always the highest.</summary>
    public void StartPositionReports()
    {
        world.Coverage.Mark("positions overtook each other");
        foreach (var process in world.Processes)
        {
            ReportPositions(process);
        }
    }

    /// <summary>Runs until at least the given time, and returns between two changes.</summary>
    public void RunUntil(long time)
    {
        Action[] changes = [Stall, Stall, Reconnect, StopStandby, ChangeCoordinator];
        while (world.Scheduler.Now < time)
        {
            random.Pick(changes)();
            world.Scheduler.RunUntil(world.Scheduler.Now + random.Between(3 * Second, 15 * Second));
        }
    }

    private void ReportPositions(MemberProcess process) => process.After(random.Between(Second / 10, Second), _ =>
    {
        process.Session.SetPosition("e1", world.Scheduler.Now);
        ReportPositions(process);
    });

    private void Stall()
    {
        var process = PickFollower();
        process.Pause();
        world.Scheduler.After((long)(process.Lease.TotalMicroseconds * 0.6), process.Resume);
        world.Coverage.Mark("candidate stalled");
    }

    private void Reconnect() => PickFollower().BreakChannels();

    private void StopStandby()
    {
        var process = PickFollower();
        if (spared.Contains(process) || (process.Host.CanVote && world.Hosts.Any(host => host.Process is null)))
        {
            return;
        }

        world.Coverage.Mark("standby stopped");
        if (random.Chance(50))
        {
            process.Shutdown();
            return;
        }

        process.Die(silently: false);
    }

    private void ChangeCoordinator()
    {
        if (world.Processes.FirstOrDefault(process => process.Coordinator.IsLeading) is { Coordinator.RaftTerm: { } raftTerm } current)
        {
            current.Host.Raft!.Resign(raftTerm);
            world.Coverage.Mark("coordinator changed");
        }
    }

    private MemberProcess PickFollower() => random.Pick([.. world.Processes.Where(process => !process.Coordinator.IsLeading)]);
}
