using Microsoft.Extensions.Logging;

namespace Failover.Diagnostics;

/// <summary>
/// Collects the changes of elections that occur together, and logs one event for each kind of change. A large failover spans many log
/// entries, so a batch ends only when no change has arrived for a while. The changes of each election stay in order. Thread-safe.
/// </summary>
#pragma warning disable CA1001 // The timer exists only while changes are waiting, and the member flushes them when it stops.
internal sealed class ChangeLog(TimeProvider timeProvider)
#pragma warning restore CA1001
{
    private readonly Lock _gate = new();

    /// <summary>The waiting changes by kind and election. Kinds are in order of arrival, and none is empty.</summary>
    private readonly OrderedDictionary<Slot, Dictionary<string, ElectionChange>> _kinds = [];

    /// <summary>The elections that are expected to get a new leader at any moment.</summary>
    private readonly HashSet<string> _inProgress = [];

    private ITimer? _timer;

    /// <summary>When the current batch was first scheduled. Meaningful only while the timer exists.</summary>
    private long _startedAt;

    /// <summary>How long a batch waits for a further change.</summary>
    public TimeSpan QuietTime { get; set; } = TimeSpan.FromMilliseconds(250);

    /// <summary>How long a batch waits while a failover is in progress. A vacancy that ends sooner is logged only as a failover.</summary>
    public TimeSpan FailoverTime { get; set; } = TimeSpan.FromSeconds(1);

    /// <summary>The longest delay of any event, if changes keep arriving.</summary>
    public TimeSpan MaxDelay { get; set; } = TimeSpan.FromSeconds(5);

    /// <summary>Adds a change. Call <see cref="Schedule"/> after the last one.</summary>
    public void Add(ElectionChange change)
    {
        lock (_gate)
        {
            var slot = ChooseSlot(change);
            if (!_kinds.TryGetValue(slot, out var changes))
            {
                changes = [];
                _kinds.Add(slot, changes);
            }

            changes.Add(change.Election, change);
        }
    }

    /// <summary>Drops a waiting change that a later one has superseded.</summary>
    public void Withdraw(string kind, string election)
    {
        lock (_gate)
        {
            Withdraw(new Slot(kind, IsSecond: false), election);
            Withdraw(new Slot(kind, IsSecond: true), election);
        }
    }

    /// <summary>Records whether an election is expected to get a new leader at any moment.</summary>
    public void SetInProgress(string election, bool isInProgress)
    {
        lock (_gate)
        {
            if (isInProgress)
            {
                _inProgress.Add(election);
            }
            else
            {
                _inProgress.Remove(election);
            }
        }
    }

    /// <summary>Restarts the wait for further changes.</summary>
    /// <param name="isOnlyElection">Whether there is no other election to wait for.</param>
    public void Schedule(bool isOnlyElection = false)
    {
        lock (_gate)
        {
            if (_kinds.Count == 0)
            {
                StopTimer();
                return;
            }

            if (_timer is null)
            {
                _startedAt = timeProvider.GetTimestamp();
            }

            var untilMaxDelay = MaxDelay - timeProvider.GetElapsedTime(_startedAt);
            var preferred = PreferredWait(isOnlyElection);
            var wait = preferred < untilMaxDelay ? preferred : untilMaxDelay;
            if (wait <= TimeSpan.Zero)
            {
                Flush();
                return;
            }

            _timer ??= timeProvider.CreateTimer(_ => Flush(), null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
            _timer.Change(wait, Timeout.InfiniteTimeSpan);
        }
    }

    /// <summary>Logs everything that is waiting.</summary>
    public void Flush()
    {
        lock (_gate)
        {
            StopTimer();
            ElectionChange[][] kinds = [.. _kinds.Values.Select(changes => changes.Values.ToArray())];
            _kinds.Clear();
            _inProgress.Clear();
            foreach (var changes in kinds)
            {
                Write(changes);
            }
        }
    }

    /// <summary>Logs a single change at its level. Several changes are logged at debug level, followed by one summary.</summary>
    private static void Write(ElectionChange[] changes)
    {
        var first = changes[0];
        if (changes.Length == 1)
        {
            first.Log(first.Level);
            return;
        }

        first.Log(first.KeepsFirst ? first.Level : LogLevel.Debug);
        foreach (var change in changes.Skip(1))
        {
            change.Log(LogLevel.Debug);
        }

        first.LogSummary(changes.Max(change => change.Level), changes);
    }

    private TimeSpan PreferredWait(bool isOnlyElection)
    {
        if (_inProgress.Count > 0)
        {
            return FailoverTime;
        }

        return isOnlyElection ? TimeSpan.Zero : QuietTime;
    }

    private void Withdraw(Slot slot, string election)
    {
        if (_kinds.TryGetValue(slot, out var changes) && changes.Remove(election) && changes.Count == 0)
        {
            _kinds.Remove(slot);
        }
    }

    /// <summary>
    /// Keeps each election's changes in order with a second summary of the kind, and flushes only if that is not enough. A flush alone
    /// would repeat for every election if two kinds alternate, as when promotions arrive after the lease has ended.
    /// </summary>
    private Slot ChooseSlot(ElectionChange change)
    {
        var first = new Slot(change.Kind, IsSecond: false);
        var second = new Slot(change.Kind, IsSecond: true);
        if (!_kinds.ContainsKey(second))
        {
            return WouldReorder(first, change) ? second : first;
        }

        if (!WouldReorder(second, change))
        {
            return second;
        }

        Flush();
        return first;
    }

    /// <summary>Whether the change would be logged before an earlier one of its election. Kinds are logged in order of arrival.</summary>
    private bool WouldReorder(Slot slot, ElectionChange change)
    {
        var index = _kinds.IndexOf(slot);
        if (index < 0)
        {
            return false;
        }

        return _kinds.Values.Skip(index).Any(changes => changes.GetValueOrDefault(change.Election)?.IsLocal == change.IsLocal);
    }

    private void StopTimer()
    {
        _timer?.Dispose();
        _timer = null;
    }

    /// <summary>Identifies the changes that share a summary. A batch has at most two summaries of a kind.</summary>
    private readonly record struct Slot(string Kind, bool IsSecond);
}
