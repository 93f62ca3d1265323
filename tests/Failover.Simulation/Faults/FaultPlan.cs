using Failover.Simulation.Engine;
using Failover.Simulation.Model;

namespace Failover.Simulation.Faults;

/// <summary>Draws the faults of a run. A plan is a list, so that a failing one can be shrunk.</summary>
internal static class FaultPlan
{
    /// <summary>The time during which faults start, in microseconds.</summary>
    public const long Length = 25_000_000;

    /// <summary>When all faults have ended.</summary>
    public const long HealsAt = Length + 1_000_000;

    /// <summary>The detail of a fault that hits the named host, never the leader instead.</summary>
    private const int NamedHost = 9;

    private static readonly FaultKind[] Kinds = [.. Enum.GetValues<FaultKind>().Where(kind => kind < FaultKind.MoveName)];

    public static IReadOnlyList<Fault> Draw(WorldSettings settings, Prng random)
    {
        var count = random.Between(2, 28);
        var weights = Kinds.Select(kind => Weight(kind) * (random.Chance(70) ? 1 : 4)).ToArray();
        List<Fault> faults = [];
        var at = random.Between(0, 3_000_000);
        for (var id = 1; id <= count; id++)
        {
            // Some faults come in bursts, because combinations are what breaks protocols.
            at += random.Chance(35) ? random.Between(0, 60_000) : random.Between(100_000, 2 * Length / count);
            if (at < Length)
            {
                faults.Add(Draw(settings, random, Kinds[random.Weighted(weights)], at, id));
            }
        }

        return faults;
    }

    /// <summary>
    /// Names and addresses that move during other faults. Drawn separately, so that the other faults of a seed stay the same.
    /// </summary>
    public static IEnumerable<Fault> DrawMoves(WorldSettings settings, Prng random)
    {
        for (var id = 101; id <= 104; id++)
        {
            yield return Draw(settings, random, FaultKind.MoveName, random.Between(3_000_000, Length), id);
        }

        yield return Draw(settings, random, FaultKind.MoveNameToSecondProcess, random.Between(3_000_000, Length), 105);
        for (var id = 106; id <= 109; id++)
        {
            yield return Draw(settings, random, FaultKind.MoveAddress, random.Between(3_000_000, Length), id);
        }
    }

    /// <summary>Graceful shutdowns during other faults.</summary>
    public static IEnumerable<Fault> DrawShutdowns(WorldSettings settings, Prng random) =>
        Enumerable.Range(601, 5).Select(id => Draw(settings, random, FaultKind.Shutdown, random.Between(3_000_000, Length), id));

    /// <summary>Thread pool starvation of up to seven leases, and a crash or a reset connection during most of it.</summary>
    public static IEnumerable<Fault> DrawStarvation(WorldSettings settings, Prng random)
    {
        for (var id = 701; id <= 705; id += 2)
        {
            var at = random.Between(3_000_000, Length - 1_000_000);
            var duration = Math.Min(random.Between(1, 7) * settings.Lease.Ticks / 10, Length - at);
            yield return Draw(settings, random, FaultKind.Starve, at, id) with { Duration = duration };
            if (random.Chance(80))
            {
                var kind = random.Chance(50) ? FaultKind.CrashProcess : FaultKind.BreakChannels;
                yield return Draw(settings, random, kind, at + random.Between(0, duration), id + 1);
            }
        }
    }

    /// <summary>Two rolling restarts, each with another configured policy.</summary>
    public static IEnumerable<Fault> DrawUpdates(WorldSettings settings, Prng random)
    {
        var id = 200;
        foreach (var start in new[] { 4_000_000L, 15_000_000L })
        {
            var policy = random.Below(1_000);
            for (var host = 0; host < settings.Members; host++)
            {
                var at = start + (host * 1_500_000) + random.Between(0, 500_000);
                yield return new Fault(at, FaultKind.NewSettings, host, host, random.Between(50_000, 700_000), policy, ++id);
            }

            yield return Draw(settings, random, FaultKind.ResetPolicy, start + random.Between(0, 8_000_000), ++id);
        }
    }

    /// <summary>
    /// Two start-first rollouts, as a Kubernetes Deployment does them: two instances with another policy start, and then the two old ones
    /// end. Sometimes the leader loses power together with the last old one.
    /// </summary>
    public static IEnumerable<Fault> DrawRollouts(WorldSettings settings, Prng random)
    {
        var id = 500;
        foreach (var (start, old, fresh) in new[] { (4_000_000L, 0, 2), (15_000_000L, 2, 0) })
        {
            var (policy, last) = (random.Below(1_000), start + random.Between(4_000_000, 6_000_000));
            yield return new Fault(start, FaultKind.StartInstance, fresh, 0, 0, policy, ++id);
            yield return new Fault(start + random.Between(0, 500_000), FaultKind.StartInstance, fresh + 1, 0, 0, policy, ++id);
            yield return new Fault(start + 1_000_000, FaultKind.RetireInstance, old, 0, 0, random.Below(1_000), ++id);
            for (var at = start + 2_000_000; at < last; at += 500_000)
            {
                yield return Draw(settings, random, FaultKind.Approve, at, ++id);
            }

            yield return new Fault(last, FaultKind.RetireInstance, old + 1, 0, 0, random.Below(1_000), ++id);
            if (random.Chance(40))
            {
                yield return new Fault(last + random.Between(0, 200_000), FaultKind.PowerOff, 0, 0, 3_000_000, Detail: 0, ++id);
            }
        }
    }

    /// <summary>Membership changes, some in quick succession and some while members lag. Other members miss several changes.</summary>
    public static IEnumerable<Fault> DrawChanges(WorldSettings settings, Prng random)
    {
        var at = random.Between(2_000_000, 5_000_000);
        for (var id = 301; at < Length; id += 10)
        {
            yield return Draw(settings, random, FaultKind.ChangeMembers, at, id);
            if (random.Chance(60))
            {
                foreach (var fault in DrawReplacement(settings, random, at, id))
                {
                    yield return fault;
                }

                at += settings.Lease.Ticks / 10 * 4;
            }

            at += random.Chance(30) ? random.Between(0, 300_000) : random.Between(1_000_000, 5_000_000);
        }

        for (var id = 401; id <= 402; id++)
        {
            var kind = random.Chance(50) ? FaultKind.PowerOff : FaultKind.Isolate;
            var (from, duration) = (random.Between(3_000_000, Length / 2), random.Between(3_000_000, Length / 2));
            yield return Draw(settings, random, kind, from, id) with { Duration = duration };
        }
    }

    /// <summary>
    /// An operator replaces a voter that is down. It returns just when half of the others are partitioned and perhaps slow to apply the
    /// change. With it, they are a majority of the old voter set, while the rest and the new voter are a majority of the next.
    /// </summary>
    private static IEnumerable<Fault> DrawReplacement(WorldSettings settings, Prng random, long at, int id)
    {
        var (down, duration) = (random.Below(settings.Members), Math.Min(settings.Lease.Ticks / 10 * 5, HealsAt - at - 100_000));
        yield return new Fault(at - 50_000, FaultKind.CrashProcess, down, down, random.Between(60_000, 400_000), NamedHost, ++id);
        var side = 0;
        for (var host = down; host <= down + (settings.Members / 2); host++)
        {
            var hostId = host % settings.Members;
            side |= 1 << hostId;
            if (random.Chance(70))
            {
                yield return new Fault(at - 10_000, FaultKind.SlowApply, hostId, hostId, duration, NamedHost, ++id);
            }
        }

        yield return new Fault(at + random.Between(1_000, 15_000), FaultKind.Partition, down, down, duration, side, ++id);
    }

    private static Fault Draw(WorldSettings settings, Prng random, FaultKind kind, long at, int id)
    {
        var lease = settings.Lease.Ticks / 10;
        var host = random.Below(settings.Members);
        var other = random.Below(settings.Members);
        var duration = random.Chance(50) ? random.Between(lease / 10, lease * 3 / 2) : random.Between(1_000, lease * 5);
        if (kind is FaultKind.SlowApplication or FaultKind.HungApplication or FaultKind.ThrowingApplication)
        {
            // These have no effect until the application is called.
            duration *= 6;
        }

        return new Fault(at, kind, host, other, Math.Min(duration, HealsAt - at - 1), random.Below(1_000), id);
    }

    private static int Weight(FaultKind kind) => kind switch
    {
        FaultKind.CrashProcess or FaultKind.PauseProcess or FaultKind.CutOneWay or FaultKind.LateThenSilent => 6,
        FaultKind.Isolate or FaultKind.CrashAtStep or FaultKind.Partition => 4,
        FaultKind.CrashAll or FaultKind.ListenerFails or FaultKind.SlowNetwork or FaultKind.SecondProcess => 2,
        FaultKind.Approve => 10,
        FaultKind.ConfirmLease or FaultKind.ReportPosition or FaultKind.SetWallClock or FaultKind.Explain => 1,
        FaultKind.Bridge or FaultKind.Ring or FaultKind.SetPolicy or FaultKind.PromoteByForce or FaultKind.Reject => 2,
        _ => 3,
    };
}
