namespace Failover.IntegrationTests.Randomized;

/// <summary>Checks what must hold at every moment, whatever the faults. Thread-safe.</summary>
/// <remarks>
/// A history is identified by its origin. A recovery starts a new history in the same installation, and a bootstrap starts a new
/// installation. Terms are comparable only within an installation.
/// </remarks>
internal sealed class SafetyChecker(Journal journal)
{
    private readonly Lock _lock = new();
    private readonly Dictionary<string, History> _histories = [];
    private string? _installation;

    /// <summary>Members' states are compared at every index that is a multiple of this, because encoding a large state is slow.</summary>
    public int ComparisonInterval { get; init; } = 1;

    /// <summary>All members have converged on this state, so later recoveries belong to its installation.</summary>
    public void OnConverged(AppliedState state)
    {
        lock (_lock)
        {
            var history = HistoryOf(state);
            _installation = history.Installation;
            if (history.States.Keys.DefaultIfEmpty().Max() is var applied && applied > state.Index)
            {
                journal.Report("applied entries are never lost", $"{history} converged at entry {state.Index} after entry {applied}");
            }

            if (InInstallationOf(history).MaxBy(other => other.Number) is var latest && latest != history)
            {
                journal.Report("the latest recovery wins", $"the members converged on {history} instead of {latest}");
            }
        }
    }

    public void OnApplied(MemberInstance member, AppliedState? previous, AppliedState state)
    {
        AppliedState first;
        lock (_lock)
        {
            var history = HistoryOf(state);
            first = history.States.TryAdd(state.Index, state) ? state : history.States[state.Index];
            if (previous is not null && HistoryOf(previous) is var before && before.Installation == history.Installation
                && (history.Number, state.Index).CompareTo((before.Number, previous.Index)) < 0)
            {
                journal.Report(
                    "a member only moves forward",
                    $"{member} went from entry {previous.Index} of {before} back to entry {state.Index} of {history}");
            }
        }

        if (first != state && state.Index % ComparisonInterval == 0 && first.Json != state.Json)
        {
            journal.Log($"expected {first.Json}\nactual {state.Json}");
            journal.Report("committed state agrees", $"{member} has a different state at entry {state.Index}; the log file shows both");
        }
    }

    /// <summary>Keeps the leadership and reads it again when the next one begins, so one call covers its whole term.</summary>
    /// <param name="member">The leader.</param>
    /// <param name="state">Its state when the leadership began.</param>
    /// <param name="leadership">The leadership, which may have ended meanwhile.</param>
    public void OnLeading(MemberInstance member, AppliedState state, Leadership leadership)
    {
        lock (_lock)
        {
            // Checked under the lock, so the leadership was held after everything that is recorded here. No clock is involved.
            if (!leadership.IsHeld)
            {
                return;
            }

            var (history, election, term) = (HistoryOf(state), leadership.Election, leadership.Term);
            var latest = history.Leaders.GetValueOrDefault(election);
            if (latest is not null && latest.Leadership != leadership && latest.Leadership.IsHeld)
            {
                journal.Report(
                    "at most one leader",
                    $"{member} leads '{election}' in term {term} of {history} while {latest.Member} still holds term {latest.Term}");
            }
            else if (latest is null || term > latest.Term)
            {
                history.Leaders[election] = new Leader(member, leadership);
            }
            else if (latest.Leadership != leadership)
            {
                journal.Report(
                    "at most one leader",
                    $"{member} leads '{election}' in term {term} of {history} after {latest.Member} led in term {latest.Term}");
            }

            foreach (var earlier in InInstallationOf(history).Where(other => other.Number < history.Number))
            {
                if (earlier.Leaders.GetValueOrDefault(election) is { } old && old.Term >= term)
                {
                    journal.Report(
                        "terms rise across recoveries",
                        $"{member} leads '{election}' in term {term} of {history}, and {old.Member} led in term {old.Term} of {earlier}");
                }
            }
        }
    }

    private IEnumerable<History> InInstallationOf(History history) =>
        _histories.Values.Where(other => other.Installation == history.Installation);

    private History HistoryOf(AppliedState state)
    {
        var origin = state.Origin!;
        if (!_histories.TryGetValue(origin, out var history))
        {
            _histories[origin] = history = new History(_histories.Count + 1, state.IsRecovered ? _installation! : origin);
            journal.Step($"{history} appears ({(state.IsRecovered ? "recovered" : "bootstrapped")}, origin {origin})");
        }

        return history;
    }

    private sealed record Leader(MemberInstance Member, Leadership Leadership)
    {
        public long Term => Leadership.Term;
    }

    private sealed class History(int number, string installation)
    {
        /// <summary>Counts the histories in the order of their appearance.</summary>
        public int Number => number;

        public string Installation => installation;

        /// <summary>The first state seen at each index.</summary>
        public Dictionary<long, AppliedState> States { get; } = [];

        /// <summary>The leader with the highest term, by election.</summary>
        public Dictionary<string, Leader> Leaders { get; } = [];

        public override string ToString() => $"history {number}";
    }
}
