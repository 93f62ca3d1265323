using Failover.Configuration;

namespace Failover.Leaderships;

/// <summary>One loop's part of a term's <see cref="ProgressDeadline"/>. Only that loop changes it, and reads are thread-safe.</summary>
internal sealed class LoopProgress(ElectionUse use, TimeProvider clock)
{
    /// <summary>Later than any timestamp, so that a loop between two rounds is never the slowest.</summary>
    public const long Idle = long.MaxValue;

    private long _workingSince = clock.GetTimestamp();
    private volatile SlotWait? _wait;

    /// <summary>The allowance of the rounds that wait behind this one, or null unless it holds a slot.</summary>
    private volatile WaitAllowance? _allowanceOfOthers;

    public ElectionUse Use => use;

    /// <summary>The timestamp from which the round that has not completed is timed, or <see cref="Idle"/>.</summary>
    public long WorkingSince => _wait?.WorkingSince ?? Volatile.Read(ref _workingSince);

    public bool IsWaitingForSlot => _wait is not null;

    /// <summary>The latest exception since a round completed, or null. For display only.</summary>
    public Exception? LastError { get => Volatile.Read(ref field); set => Volatile.Write(ref field, value); }

    /// <summary>A retry keeps the time of the first attempt, even after the loop was restarted.</summary>
    public void OnRoundDue() => Interlocked.CompareExchange(ref _workingSince, clock.GetTimestamp(), Idle);

    /// <param name="allowance">The allowance of the loop's slots.</param>
    /// <param name="restartedAt">The term's latest report. The time before it no longer counts, however long the wait takes.</param>
    public void OnWaitingForSlot(WaitAllowance allowance, long restartedAt) =>
        _wait = new SlotWait(allowance, Math.Max(WorkingSince, restartedAt));

    public void OnSlotTaken(WaitAllowance allowance)
    {
        Volatile.Write(ref _workingSince, WorkingSince);
        _wait = null;
        _allowanceOfOthers = allowance;
    }

    public void OnSlotReleased() => _allowanceOfOthers = null;

    /// <summary>Thread-safe. A long round that reports keeps the rounds behind it from timing out.</summary>
    public void OnReported() => _allowanceOfOthers?.Renew();

    public void OnRoundCompleted()
    {
        Volatile.Write(ref _workingSince, Idle);
        LastError = null;
    }

    /// <summary>Moves the round's start forward by the part of its wait that does not count.</summary>
    private sealed class SlotWait(WaitAllowance allowance, long workingSince)
    {
        private readonly long _usedBefore = allowance.Used;

        public long WorkingSince => workingSince + (allowance.Used - _usedBefore);
    }
}
