using Failover.Simulation.Checks;
using Failover.Simulation.Engine;
using Failover.Simulation.Faults;
using Failover.Simulation.Model;

namespace Failover.Simulation.Runs;

/// <summary>Everything that a run depends on: the cluster, its faults, and a seed for all other choices.</summary>
internal sealed record Scenario(ulong Seed, WorldSettings Settings, IReadOnlyList<Fault> Plan)
{
    /// <summary>Seeds that are equal modulo this number select the same kind of scenario.</summary>
    public const ulong Kinds = 20;

    public static Scenario Of(ulong seed)
    {
        var random = new Prng(seed);

        // These conditions follow from the seed's number, so that adding one does not change the runs of the other seeds.
        var settings = WorldSettings.Draw(random) with
        {
            UsesPreVote = seed % 4 != 1,
            ElectsEarly = seed % 3 != 0,
            SendsInParts = seed % 5 == 2,
            LeasesDiffer = seed % 5 == 3,
            Joined = seed % 10 is 0 or 7 ? 1 + (int)(seed / 10 % 3) : ChangesVoters(seed) ? 2 : 0,
            ChangesVoters = ChangesVoters(seed),
        };
        if (seed % 10 == 8 && settings.DriftIsTolerated)
        {
            settings = settings.WithDriftingHost(new Prng(~seed));
        }

        if (seed % Kinds == 16)
        {
            settings = settings with { StartsFirst = true, Joined = 4, Witness = -1 };
        }

        var plan = FaultPlan.Draw(settings, random);
        return new Scenario(seed, settings, (seed % 10) switch
        {
            4 or 9 => [.. plan, .. FaultPlan.DrawMoves(settings, new Prng(~seed))],
            // Half of them without other faults, which would often restart a member and so hide a missing check.
            _ when settings.StartsFirst => [.. seed / Kinds % 2 == 0 ? [] : plan, .. FaultPlan.DrawRollouts(settings, new Prng(~seed))],
            6 => [.. plan, .. FaultPlan.DrawUpdates(settings, new Prng(~seed))],
            // No other faults, which would mask those of the membership changes.
            _ when settings.ChangesVoters && seed % Kinds == 15 => [.. FaultPlan.DrawChanges(settings, new Prng(~seed))],
            _ when settings.ChangesVoters => [.. plan, .. FaultPlan.DrawChanges(settings, new Prng(~seed))],
            _ when seed % Kinds == 10 => [.. plan, .. FaultPlan.DrawStarvation(settings, new Prng(~seed))],
            _ => plan,
        });
    }

    /// <summary>Members shut down while they lead more elections than an entry can release.</summary>
    public static Scenario WithSmallEntries(ulong seed)
    {
        var random = new Prng(seed);
        var settings = WorldSettings.Draw(random) with { Elections = 18, CommandsPerEntry = 2 };
        return new Scenario(seed, settings, [.. FaultPlan.Draw(settings, random), .. FaultPlan.DrawShutdowns(settings, random)]);
    }

    private static bool ChangesVoters(ulong seed) => seed % Kinds is 11 or 15;

    /// <summary>Checks safety during the faults, and then progress within the bound.</summary>
    public RunResult Run(bool trace = false)
    {
        var coverage = new Coverage();
        var world = new World(Settings, Seed ^ 0xF0E1_D2C3_B4A5_9687, coverage, trace);
        var injector = new FaultInjector(world, Plan);
        var progress = world.History.Checks.OfType<ProgressCheck>().Single();
        InvariantViolation? violation = null;
        try
        {
            foreach (var host in world.AllHosts)
            {
                world.Scheduler.At(world.Random.Between(0, 500_000), () => world.StartProcess(host));
            }

            injector.Schedule();
            world.Scheduler.RunUntil(FaultPlan.HealsAt);
            injector.Heal();
            progress.Healed();
            world.Scheduler.RunUntil(FaultPlan.HealsAt + ProgressCheck.Watched);
            world.History.Finish();
        }
        catch (InvariantViolation found)
        {
            violation = found;
            world.Trace.Line($"VIOLATION {found.Message}");
        }
        catch (Exception error) when (error is not OutOfMemoryException)
        {
            violation = new InvariantViolation("no exception", error.ToString());
            world.Trace.Line($"VIOLATION {error}");
        }

        var evaluations = world.History.Checks.ToDictionary(check => check.Invariant, check => check.Evaluations);
        coverage.Mark("steps", world.Scheduler.Steps);
        return new RunResult(
            violation,
            TimeSpan.FromMicroseconds(world.Scheduler.Now),
            TimeSpan.FromMicroseconds(progress.RecoveryTime),
            world.Trace.Digest,
            coverage,
            evaluations,
            world.Trace.Lines);
    }
}
