using Failover.Simulation.Engine;
using Failover.Simulation.Faults;
using Failover.Simulation.Model;

namespace Failover.Simulation.Runs;

/// <summary>
/// Under the usual faults, tenants are added to a database and dropped from it. Each application polls the database at its own pace, and
/// joins and leaves accordingly, while an operator pauses tenants and overrides their policies. Some tenants need approvals, which no
/// operator gives.
/// </summary>
internal static class GroupRun
{
    private const string Group = "tenant";
    private const long Timeout = 12_000_000;

    private static readonly string[] Tenants = [.. Enumerable.Range(1, 6).Select(key => new ElectionKey(Group, $"{key}").Election)];
    private static readonly PromotionPolicy Approved = new() { Name = PromotionPolicy.OperatorApprovedName };

    /// <summary>Returns the violated invariant, or null.</summary>
    public static InvariantViolation? Run(ulong seed, Coverage coverage)
    {
        var random = new Prng(seed);
        var settings = WorldSettings.Draw(random) with
        {
            HasGroup = true,
            Witness = -1,
            Joined = (int)(seed % 3),
            CandidaciesInFlight = seed % 5 == 0 ? 8 : 500,
        };
        var list = (seed % 4) switch
        {
            0 => KeyList.Complete,
            2 => KeyList.Own,
            _ => KeyList.None,
        };
        var world = new World(settings, ~seed, coverage, trace: false);
        try
        {
            Run(world, new FaultInjector(world, FaultPlan.Draw(settings, random)), list);
            return null;
        }
        catch (InvariantViolation violation)
        {
            return violation;
        }
    }

    private static void Run(World world, FaultInjector injector, KeyList list)
    {
        var random = world.Random;
        SortedSet<string> database = new(StringComparer.Ordinal);
        foreach (var host in world.AllHosts)
        {
            world.Scheduler.At(random.Between(0, 500_000), () => world.StartProcess(host));
            for (var at = 0L; at < FaultPlan.HealsAt + (Timeout / 2); at += random.Between(1_000, 500_000))
            {
                world.Scheduler.At(at, () => Poll(host.Process, [.. database], list));
            }
        }

        injector.Schedule();
        for (var at = 0L; at < FaultPlan.Length; at += random.Between(1_000, 500_000))
        {
            var (tenant, visitor) = (random.Pick(Tenants), new ElectionKey(Group, $"at-{at}").Election);
            world.Scheduler.At(at, () => database.SymmetricExceptWith([tenant, visitor]));

            // This key never returns, so no later join or leave can hide a lost one.
            world.Scheduler.At(at + random.Between(1_000, 1_000_000), () => database.Remove(visitor));
        }

        for (var at = 0L; at < FaultPlan.Length; at += random.Between(1_000, 2_000_000))
        {
            var command = DrawCommand(random, new OperatorNote("ann", "maintenance", $"tenant-{at}", "password"));
            var host = random.Pick(world.Hosts);
            world.Scheduler.At(at, () =>
            {
                var process = host.Process;
                process?.Post(_ => process.Session.Submit(command));
            });
        }

        world.Scheduler.RunUntil(FaultPlan.HealsAt);
        injector.Heal();
        world.Scheduler.RunUntil(FaultPlan.HealsAt + (Timeout / 2));
        UndoQuickly(world, database, list);
        world.Scheduler.RunUntil(world.Scheduler.Now + (Timeout / 2));
        world.History.Finish();
    }

    /// <summary>
    /// Joins and leaves are undone while their entries are applied late and their proposals time out. This is the last fault, because a
    /// member that reconnects sends everything again, which would hide a lost message.
    /// </summary>
    private static void UndoQuickly(World world, SortedSet<string> database, KeyList list)
    {
        var (random, scheduler, raft) = (world.Random, world.Scheduler, world.Raft);
        string[] kept = [.. Enumerable.Range(0, 3).Select(key => new ElectionKey(Group, $"kept-{key}").Election)];
        Toggle(kept, wait: 500_000);

        var timeout = raft.ProposalTimeout;
        Slow(random.Between(50_000, 250_000), random.Between(5_000, 50_000));
        foreach (var tenant in kept)
        {
            string[] tenants = [tenant, $"{tenant}-brief"];
            Toggle(tenants, wait: random.Between(1_000, 100_000));
            Toggle(tenants, wait: random.Between(100_000, 400_000));
        }

        Slow(0, timeout);

        void Toggle(string[] tenants, long wait)
        {
            database.SymmetricExceptWith(tenants);
            foreach (var host in world.AllHosts)
            {
                Poll(host.Process, [.. database], list);
            }

            scheduler.RunUntil(scheduler.Now + wait);
        }

        void Slow(long applyLag, long proposalTimeout)
        {
            raft.ProposalTimeout = proposalTimeout;
            foreach (var host in world.AllHosts)
            {
                host.ApplyLag = applyLag;
            }
        }
    }

    private static void Poll(MemberProcess? process, string[] tenants, KeyList list) =>
        process?.Post(now => process.Application.Follow(Group, tenants.Select(Register), list, now));

    private static Registration Register(string tenant) => new(tenant, 0, tenant[^1] is '5' or '6' ? Approved : PromotionPolicy.Automatic);

    private static OperatorCommand DrawCommand(Prng random, OperatorNote by) => random.Below(3) switch
    {
        0 => new OperatorCommand.PauseElection(random.Pick(Tenants), random.Between(1_000, 3_000), by),
        1 => new OperatorCommand.SetPolicy(random.Pick(Tenants[..2]), PromotionPolicy.Automatic, by),
        _ => new OperatorCommand.SetPolicy(random.Pick(Tenants[..2]), PromotionPolicy.Automatic, by) { FollowsSettings = true },
    };
}
