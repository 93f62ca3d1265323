using Failover.Simulation.Engine;
using Failover.Simulation.Model;

namespace Failover.Simulation.Runs;

/// <summary>
/// Starves members of an otherwise healthy cluster, and checks the outcome, which random faults would blur. The seed selects the episode,
/// the number of voters, who is starved, and the timing.
/// </summary>
internal sealed class StarvationRun(World world, Prng random)
{
    public const int Episodes = 8;

    private const long Second = 1_000_000;
    private const long Lease = 2 * Second;

    /// <summary>A starved coordinator does not know yet that it has a successor.</summary>
    private MemberProcess Coordinator => world.Processes.MaxBy(process => process.Coordinator.RaftTerm)!;

    private MemberProcess? Leader => world.Processes.FirstOrDefault(process => process.Leaderships.IsHeld("e1", out _));

    /// <summary>Returns the violated invariant, or null.</summary>
    public static InvariantViolation? Run(ulong seed, Coverage coverage)
    {
        var random = new Prng(seed);
        var voters = random.Chance(50) ? 3 : 5;

        // The non-voting members have a higher priority than the voters, and equal ones among themselves.
        var settings = new WorldSettings
        {
            Members = voters,
            Joined = 3,
            Elections = 1,
            Witness = -1,
            Lease = TimeSpan.FromMicroseconds(Lease),
            ConfirmCrashes = true,
            ClockRates = [.. Enumerable.Range(0, voters).Select(_ => random.Between(-9_900, 9_900))],
            DriftIsTolerated = true,
            LeaderNoticesLostQuorum = true,
            ElectsEarly = true,
            MaxDelay = random.Chance(50) ? 1_500 : 8_000,
            Priorities = new int[voters],
        };
        try
        {
            new StarvationRun(new World(settings, ~seed, coverage, trace: false), random).Play((int)(seed % Episodes));
            return null;
        }
        catch (InvariantViolation violation)
        {
            return violation;
        }
    }

    private static void Require(bool holds, string otherwise)
    {
        if (!holds)
        {
            throw new InvariantViolation("starvation", otherwise);
        }
    }

    private void Play(int episode)
    {
        foreach (var host in world.AllHosts)
        {
            world.Scheduler.After(random.Between(0, Second), () => world.StartProcess(host));
        }

        Wait(5 * Second);
        HandOverTo(random.Pick(world.Joined).Process!);
        Action[] episodes =
        [
            CrashLeaderWithStarvedStandby,
            CrashLeaderWithStarvedCoordinator,
            ResetChannelWithStarvedCoordinator,
            CrashVoterWithStarvedCoordinator,
            ResetChannelDuringSpike,
            StarveIdleCoordinator,
            StarveLeaderBeyondLimit,
            StarveMemberWhileCoordinatorLeads,
        ];
        episodes[episode]();
    }

    private void CrashLeaderWithStarvedStandby()
    {
        var leader = Leader!;
        MemberProcess[] standbys = [.. world.Joined.Select(host => host.Process!).Where(process => process != leader)];
        var starved = random.Pick(standbys);
        StarveUntilNoticed(starved);

        leader.Die(silently: false);
        Wait(Second / 2);

        Require(Leader == standbys.Single(standby => standby != starved), "the responsive standby does not lead");
        world.Coverage.Mark("starved standby passed over");
    }

    private void CrashLeaderWithStarvedCoordinator()
    {
        var leader = Leader!;
        StarveUntilNoticed(Coordinator);

        leader.Die(silently: false);
        Wait(Lease);

        Require(Leader is not null, "there is no successor a lease after the crash");
        world.Coverage.Mark("crash handled despite a starved coordinator");
    }

    private void ResetChannelWithStarvedCoordinator()
    {
        var coordinator = Coordinator;
        MemberProcess[] healthy = [.. world.Processes.Where(process => process != coordinator)];
        StarveUntilNoticed(coordinator);

        KeepsSessions(healthy, keepsCoordinator: false, () =>
        {
            random.Pick(healthy).BreakChannels();
            Wait(2 * Lease);
        });
        world.Coverage.Mark("lease kept across a reset despite a starved coordinator");
    }

    /// <summary>The starvation ends before the crashed voter's session expires. Of three voters, the coordinator must stay.</summary>
    private void CrashVoterWithStarvedCoordinator()
    {
        var (coordinator, leader) = (Coordinator, Leader!);
        var follower = random.Pick([.. world.Hosts.Select(host => host.Process!).Where(process => process != coordinator)]);
        coordinator.Pool.Starve(4 * Second);
        Wait(2_400_000);

        KeepsSessions([leader], keepsCoordinator: world.Hosts.Count == 3, () =>
        {
            follower.Die(silently: false);
            Wait(2 * Lease);
        });
    }

    /// <summary>The spike ends before the disconnected standby's session expires, so no entry is needed during it.</summary>
    private void ResetChannelDuringSpike()
    {
        var leader = Leader!;
        var standby = world.Joined.Select(host => host.Process!).First(process => process != leader);
        var resetAt = random.Between(0, 3 * Second);
        foreach (var process in world.Processes)
        {
            var stagger = random.Between(0, Second / 4);
            world.Scheduler.After(stagger, () => process.Pool.Starve(resetAt + 1_700_000 - stagger));
        }

        KeepsSessions([leader], keepsCoordinator: true, () =>
        {
            Wait(resetAt);
            standby.BreakChannels();
            Wait(2 * Lease);
        });
        world.Coverage.Mark("coordinator stayed during a spike");
    }

    private void StarveIdleCoordinator() => KeepsSessions([.. world.Processes], keepsCoordinator: true, () =>
    {
        Coordinator.Pool.Starve(8 * Second);
        Wait(10 * Second);
    });

    private void StarveLeaderBeyondLimit()
    {
        var leader = Leader!;
        leader.Pool.Starve(10 * Lease);
        KeepsSessions([leader], keepsCoordinator: true, () => Wait(5 * Lease));

        Wait(2 * Lease);

        Require(Leader is { } successor && successor != leader, "the starved leader was not replaced");
    }

    private void StarveMemberWhileCoordinatorLeads()
    {
        var coordinator = Coordinator;
        HandOverTo(coordinator);
        Wait(3 * Second);

        KeepsSessions([.. world.Processes], keepsCoordinator: true, () =>
        {
            random.Pick([.. world.Processes]).Pool.Starve(9 * Second);
            Wait(12 * Second);
        });

        Wait(10 * Second);
        Require(Coordinator != coordinator, "the coordinator did not step down after the starvation");
        world.Coverage.Mark("step-down waited for a starved member");
    }

    /// <summary>Checks that the members keep their sessions during an action, and optionally that the coordinator keeps its role.</summary>
    private void KeepsSessions(MemberProcess[] members, bool keepsCoordinator, Action action)
    {
        SessionId[] sessions = [.. members.Select(member => member.Session.Id)];
        var raftTerm = Coordinator.Coordinator.RaftTerm;
        action();
        Require(members.Select(member => member.Session.Id).SequenceEqual(sessions), "a member lost its lease");
        Require(!keepsCoordinator || Coordinator.Coordinator.RaftTerm == raftTerm, "the coordinator resigned");
    }

    /// <summary>Starves a member for four leases, and waits until its renewals must have reported that.</summary>
    private void StarveUntilNoticed(MemberProcess process)
    {
        process.Pool.Starve(4 * Lease);
        Wait(random.Between(Lease * 5 / 4, 2 * Lease));
    }

    private void HandOverTo(MemberProcess target)
    {
        var by = new OperatorNote("ann", "maintenance", $"{random.NextGuid()}", OperatorNote.Application);
        target.Post(_ => target.Session.Submit(new OperatorCommand.HandOverLeadership("e1", target.Host.Member, by)));
        Wait(random.Between(Second, 2 * Second));
        Require(Leader == target, "the handover has failed");
    }

    private void Wait(long time) => world.Scheduler.RunUntil(world.Scheduler.Now + time);
}
