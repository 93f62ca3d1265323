namespace Failover.Leaderships;

/// <summary>The time by which a term must next report progress. Thread-safe.</summary>
/// <remarks>It belongs to the term. If each restart reset it, a service that always throws would never miss it.</remarks>
/// <param name="timeout">The election's <see cref="ElectionOptions.ProgressTimeout"/>.</param>
/// <param name="clock">The lease's clock, so that a breakpoint that keeps the lease is no miss.</param>
internal sealed class ProgressDeadline(TimeSpan timeout, TimeProvider clock)
{
    private long _startedAt = clock.GetTimestamp();
    private volatile bool _isMissed;

    /// <summary>Negative once the deadline has passed.</summary>
    public TimeSpan Remaining => timeout - clock.GetElapsedTime(Volatile.Read(ref _startedAt));

    /// <summary>Whether the deadline has passed. A report clears this, except after <see cref="MarkMissed"/>.</summary>
    public bool IsOverdue => _isMissed || Remaining <= TimeSpan.Zero;

    /// <summary>The latest failure of a service since the last report, or null. For display only.</summary>
    public string? LastFailure { get => Volatile.Read(ref field); set => Volatile.Write(ref field, value); }

    public void Report()
    {
        Restart();
        LastFailure = null;
    }

    public void Restart() => Volatile.Write(ref _startedAt, clock.GetTimestamp());

    /// <summary>Records that the member resigns because of this deadline.</summary>
    public void MarkMissed() => _isMissed = true;
}
