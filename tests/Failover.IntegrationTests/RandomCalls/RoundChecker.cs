using Failover.IntegrationTests.Randomized;

namespace Failover.IntegrationTests.RandomCalls;

/// <summary>Checks the rules that only rounds have. <see cref="WorkChecker"/> checks their overlaps. Thread-safe.</summary>
/// <remarks>
/// In a quiet phase, a host's rounds keep their slots until all slots that its keys can fill are taken. If a slot was lost, they never
/// complete, and the phase does not converge.
/// </remarks>
internal sealed class RoundChecker(Plan plan, WorkChecker work, Journal journal)
{
    /// <summary>The coverage mark of a host that took all slots, and had further keys.</summary>
    public const string FilledSlots = "FilledSlots";

    private readonly Lock _lock = new();
    private readonly List<WorkRun> _running = [];
    private readonly HashSet<Leadership> _released = [];
    private readonly HashSet<RandomHost> _filledInThisPhase = [];
    private readonly HashSet<string> _completedInThisPhase = [];

    public void OnQuietPhaseBegan()
    {
        lock (_lock)
        {
            _filledInThisPhase.Clear();
            _completedInThisPhase.Clear();
        }
    }

    /// <summary>Records that the handover or resignation of a term has completed.</summary>
    public void OnReleased(Leadership leadership)
    {
        lock (_lock)
        {
            _released.Add(leadership);
        }
    }

    public void OnBegan(WorkRun run)
    {
        lock (_lock)
        {
            _running.Add(run);
            if (_released.Contains(run.Leadership))
            {
                journal.Report("no round starts after its handover or resignation has completed", $"{run} began");
            }

            if (CountRoundsOfKeys(run.Host) > plan.MaxConcurrency)
            {
                journal.Report("a loop keeps its limit", $"{run} began, and exceeded {plan.MaxConcurrency}");
            }
        }
    }

    public bool MustKeepSlot(WorkRun run)
    {
        lock (_lock)
        {
            var mustFill = plan.IsQuiet && run.Leadership.Key is not null && !_filledInThisPhase.Contains(run.Host);
            if (!mustFill || plan.MaxConcurrency is not { } limit)
            {
                return false;
            }

            var keys = work.CountLedKeys(run.Host);
            if (CountRoundsOfKeys(run.Host) < Math.Min(limit, keys))
            {
                return true;
            }

            if (keys > limit)
            {
                journal.Marks.Enqueue(FilledSlots);
            }

            _filledInThisPhase.Add(run.Host);
            return false;
        }
    }

    public void OnCompleted(WorkRun run)
    {
        lock (_lock)
        {
            _completedInThisPhase.Add(run.Leadership.Election);
        }
    }

    public void OnEnded(WorkRun run)
    {
        lock (_lock)
        {
            _running.Remove(run);
        }
    }

    public IReadOnlyList<string> FindDifferences(IEnumerable<string> wanted)
    {
        lock (_lock)
        {
            return plan.HasLoops ? [.. wanted.Except(_completedInThisPhase).Select(election => $"{election} has completed no round")] : [];
        }
    }

    private int CountRoundsOfKeys(RandomHost host) => _running.Count(run => run.Host == host && run.Leadership.Key is not null);
}
