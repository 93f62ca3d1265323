using Failover.Configuration;

namespace Failover.Leaderships;

/// <summary>One loop's part of a term's <see cref="ProgressDeadline"/>. Only that loop changes it, and reads are thread-safe.</summary>
internal sealed class LoopProgress(ElectionUse use, TimeProvider clock)
{
    /// <summary>Later than any timestamp, so that a waiting loop is never the slowest.</summary>
    public const long Waiting = long.MaxValue;

    private long _workingSince = clock.GetTimestamp();

    public ElectionUse Use => use;

    /// <summary>The timestamp at which the loop began the round that it has not completed, or <see cref="Waiting"/>.</summary>
    public long WorkingSince => Volatile.Read(ref _workingSince);

    /// <summary>The latest exception since a round completed, or null. For display only.</summary>
    public Exception? LastError { get => Volatile.Read(ref field); set => Volatile.Write(ref field, value); }

    /// <summary>A retry keeps the time of the first attempt, even after the loop was restarted.</summary>
    public void OnRoundStarting() => Interlocked.CompareExchange(ref _workingSince, clock.GetTimestamp(), Waiting);

    public void OnRoundCompleted()
    {
        Volatile.Write(ref _workingSince, Waiting);
        LastError = null;
    }
}
