using Failover.Simulation.Model;

namespace Failover.Simulation.Checks;

/// <summary>After the faults have ended, every election gets an acting leader within a bound, and keeps it.</summary>
internal sealed class ProgressCheck(World world) : Check(world, "progress")
{
    private const long Bound = 10_000_000;
    private const long Interval = 50_000;
    private long _healedAt;
    private long _lastBadAt;
    private string _lastBad = "";

    public static long Watched => Bound + 6_000_000;

    /// <summary>The time from the last fault to recovery, in microseconds.</summary>
    public long RecoveryTime => Math.Max(0, _lastBadAt - _healedAt);

    /// <summary>Called when the faults have ended.</summary>
    public void Healed()
    {
        _healedAt = World.Scheduler.Now;
        Watch();
    }

    public override void Finish() =>
        Require(RecoveryTime <= Bound, $"{RecoveryTime / 1000} ms after the last fault {_lastBad}");

    private void Watch()
    {
        if (FindProblem() is { } missing)
        {
            (_lastBadAt, _lastBad) = (World.Scheduler.Now, missing);
        }

        World.Scheduler.After(Interval, Watch);
    }

    private string? FindProblem()
    {
        // The coordinator may change at any time, because no leadership depends on it.
        if (World.Processes.MaxBy(process => process.State.Index) is not { State: var state })
        {
            return "nothing runs";
        }

        if (state.Elections.Count < World.Settings.Elections && World.Settings.Members > (World.Settings.Witness < 0 ? 0 : 1))
        {
            return "an election is missing";
        }

        foreach (var election in state.Elections.Values)
        {
            if (election.Leader is not { } leader)
            {
                return $"{election.Name} is vacant";
            }

            var process = World.AllHosts.FirstOrDefault(host => host.Member == leader.Member)?.Process;
            if (process is null || process.Leaderships.Session != leader || !process.Leaderships.IsHeld(election.Name, out var term)
                || term != election.Term)
            {
                return $"{election.Name} is led by {leader} in term {election.Term}, which does not act";
            }
        }

        return null;
    }
}
