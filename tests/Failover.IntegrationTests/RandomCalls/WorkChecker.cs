using Failover.IntegrationTests.Randomized;

namespace Failover.IntegrationTests.RandomCalls;

/// <summary>Checks the services and rounds. It compares the order of events and no times, so a stall is no finding. Thread-safe.</summary>
internal sealed class WorkChecker(Journal journal)
{
    private const string EndRule = "no service runs after its leave or its host's stop has completed";

    private readonly Lock _lock = new();
    private readonly List<WorkRun> _running = [];

    /// <summary>The latest run that began with a held leadership, by election.</summary>
    private readonly Dictionary<string, WorkRun> _leaders = [];

    /// <summary>The candidacies that were left, and the hosts that have stopped.</summary>
    private readonly HashSet<object> _closed = [];

    public void OnBegan(WorkRun run)
    {
        lock (_lock)
        {
            journal.Log($"{run} begins");
            CheckLeader(run);
            if (_running.Find(other => other.Leadership.Election == run.Leadership.Election && !MayOverlap(other, run)) is { } earlier)
            {
                journal.Report("services never overlap on a graceful path", $"{run} began during {earlier}");
            }

            if (IsClosed(run))
            {
                journal.Report(EndRule, $"{run} began");
            }

            _running.Add(run);
        }
    }

    public void OnEnded(WorkRun run)
    {
        lock (_lock)
        {
            journal.Log($"{run} ends");
            _running.Remove(run);
        }
    }

    /// <summary>Records that the leave of a candidacy, or the stop of a host, has completed.</summary>
    public void OnClosed(object owner)
    {
        lock (_lock)
        {
            _closed.Add(owner);
            if (_running.Find(IsClosed) is { } run)
            {
                journal.Report(EndRule, $"{run} still runs");
            }
        }
    }

    /// <summary>Counts the keys whose services run on a host, and have not been asked to stop.</summary>
    public int CountLedKeys(RandomHost host)
    {
        lock (_lock)
        {
            return _running.Where(run => run.Host == host).Select(run => run.Leadership).Distinct()
                .Count(leadership => leadership is { Key: not null, Token.IsCancellationRequested: false });
        }
    }

    /// <summary>Compares the running services with the wanted ones, given the hosts that may lead each election.</summary>
    public IReadOnlyList<string> FindDifferences(ILookup<string, RandomHost> eligible)
    {
        lock (_lock)
        {
            var wanted = _running.Where(run => IsWanted(run) && !run.IsRound).ToLookup(run => run.Leadership.Election);
            var unwanted = _running.Union(_leaders.Values.Where(run => run.Leadership.IsHeld)).Where(run => !IsWanted(run));
            var unserved = eligible.Select(hosts => hosts.Key).Where(election => wanted[election].Count() != RandomWork.ServiceCount);
            return
            [
                .. unwanted.Select(run => $"{run} has not ended"),
                .. unserved.Select(election => $"{election} runs {wanted[election].Count()} of its services"),
            ];
        }

        bool IsWanted(WorkRun run) => run.Leadership is { IsHeld: true, Token.IsCancellationRequested: false }
            && run.Progress is not { IsHung: true }
            && eligible[run.Leadership.Election].Contains(run.Host);
    }

    /// <summary>A successor does not wait for a member that has lost its lease, but one host never runs a service twice at once.</summary>
    private static bool MayOverlap(WorkRun one, WorkRun other)
    {
        if (one.Host == other.Host && one.Service == other.Service)
        {
            return false;
        }

        var earlier = one.Leadership.Term < other.Leadership.Term ? one : other;
        return one.Leadership == other.Leadership || earlier.Lease is not { IsValid: true };
    }

    private bool IsClosed(WorkRun run) => _closed.Contains(run.Host) || _closed.Contains(run.Leadership.GetLeaderElection());

    private void CheckLeader(WorkRun run)
    {
        var previous = _leaders.GetValueOrDefault(run.Leadership.Election);
        if (!run.Leadership.IsHeld || previous?.Leadership == run.Leadership)
        {
            return;
        }

        // A leadership is never held again after it has ended, so if the previous one is held now, both were held above.
        if (previous is not null && (previous.Leadership.IsHeld || previous.Leadership.Term >= run.Leadership.Term))
        {
            journal.Report("an election has one leader at a time, in rising terms", $"{run} conflicts with {previous}");
        }

        _leaders[run.Leadership.Election] = run;
    }
}
