using Failover.Simulation.Engine;
using Failover.Simulation.Model;

namespace Failover.Simulation.Runs;

/// <summary>
/// Keys that only non-voting members have joined lose their candidates. That is rare in <see cref="GroupRun"/>, where the voters join
/// every key.
/// </summary>
internal sealed class OrphanRun(World world)
{
    private const string Group = "tenant";
    private const long Second = 1_000_000;

    private static readonly Registration Left = new("tenant~left", 0, PromotionPolicy.Automatic);
    private static readonly Registration Orphan = new("tenant~orphan", 0, PromotionPolicy.Automatic);
    private static readonly Registration Guarded = new("tenant~guarded", 0, new() { Name = PromotionPolicy.OperatorApprovedName });

    /// <summary>Returns the violated invariant, or null.</summary>
    public static InvariantViolation? Run(ulong seed)
    {
        var settings = WorldSettings.Draw(new Prng(seed)) with { HasGroup = true, Witness = -1, Joined = 2 };
        try
        {
            new OrphanRun(new World(settings, ~seed, new Coverage(), trace: false)).Play();
            return null;
        }
        catch (InvariantViolation violation)
        {
            return violation;
        }
    }

    private static void Follow(Host host, KeyList list, params Registration[] keys)
    {
        var process = host.Process!;
        process.Post(now => process.Application.Follow(Group, keys, list, now));
    }

    private void Play()
    {
        foreach (var host in world.AllHosts)
        {
            world.StartProcess(host);
        }

        var (leader, standby) = (world.Joined[0], world.Joined[1]);
        Wait(4 * Second);
        Follow(leader, KeyList.None, Left);
        Wait(Second);
        Expect("after the join", Left);

        var process = leader.Process!;
        process.Post(now => process.Session.Abandon("the lease expired", now));
        Follow(leader, KeyList.None);
        Wait(2 * Second);
        Expect("after a leave without a session");

        Follow(leader, KeyList.None, Guarded, Orphan);
        Wait(Second);
        Follow(standby, KeyList.None, Guarded);
        Wait(Second);
        process.Die(silently: false);
        Wait(4 * Second);
        Follow(standby, KeyList.None);
        Read(standby, KeyList.Own, seconds: 4);
        Expect("while the list is not complete", Guarded, Orphan);

        Read(standby, KeyList.Complete, seconds: 1);
        Expect("before the delay has passed", Guarded, Orphan);
        Read(standby, KeyList.Complete, seconds: 3);
        Expect("after the delay", Guarded);
    }

    private void Read(Host host, KeyList list, int seconds)
    {
        for (var read = 0; read < 2 * seconds; read++)
        {
            Follow(host, list);
            Wait(Second / 2);
        }
    }

    private void Wait(long time) => world.Scheduler.RunUntil(world.Scheduler.Now + time);

    private void Expect(string when, params Registration[] keys)
    {
        var state = world.Processes.MaxBy(process => process.State.Index)!.State;
        string[] found = [.. state.Elections.Keys.Where(name => name.Contains('~', StringComparison.Ordinal))];
        if (!found.SequenceEqual(keys.Select(key => key.Election)))
        {
            throw new InvariantViolation("orphans", $"the group has [{string.Join(", ", found)}] {when}");
        }
    }
}
