using Failover.Configuration;

namespace Failover.Leaderships;

/// <summary>The time by which a term must next make progress. Thread-safe.</summary>
/// <remarks>
/// It belongs to the term. If each restart reset it, a service that always throws would never miss it. Each loop is timed separately, so
/// that its rounds cannot hide another loop's hang. All other work shares one time. A report counts for everything.
/// </remarks>
internal sealed class ProgressDeadline
{
    private readonly LoopProgress[] _loops;
    private readonly bool _hasOnlyLoops;
    private long _restartedAt;
    private long _roundCompletedAt;
    private volatile bool _isMissed;

    /// <param name="timeout">The election's <see cref="ElectionOptions.ProgressTimeout"/>.</param>
    /// <param name="clock">The lease's clock, so that a breakpoint that keeps the lease is no miss.</param>
    /// <param name="services">The election's services, including its loops.</param>
    public ProgressDeadline(TimeSpan timeout, TimeProvider clock, IReadOnlyList<ElectionUse> services)
    {
        Timeout = timeout;
        Clock = clock;
        _loops = [.. services.Where(use => use.Loop is not null).Select(use => new LoopProgress(use, clock))];
        _hasOnlyLoops = _loops.Length > 0 && _loops.Length == services.Count;
        _restartedAt = _roundCompletedAt = clock.GetTimestamp();
    }

    public TimeSpan Timeout { get; }

    public TimeProvider Clock { get; }

    /// <summary>The timestamp of the term's start, its latest report or its stop request.</summary>
    public long RestartedAt => Volatile.Read(ref _restartedAt);

    /// <summary>Whether the member has resigned because of this deadline.</summary>
    public bool IsMissed => _isMissed;

    /// <summary>Negative once the deadline has passed. It is the whole timeout while only idle loops exist.</summary>
    public TimeSpan Remaining
    {
        get
        {
            var since = _hasOnlyLoops ? LoopProgress.Idle : Volatile.Read(ref _roundCompletedAt);
            foreach (var loop in _loops)
            {
                since = Math.Min(since, loop.WorkingSince);
            }

            return RemainingFor(since);
        }
    }

    /// <summary>Whether the deadline has passed. A report clears this, except after <see cref="MarkMissed"/>.</summary>
    public bool IsOverdue => _isMissed || Remaining <= TimeSpan.Zero;

    public IReadOnlyList<LoopProgress> Loops => _loops;

    /// <summary>The latest failure of a service since the last report or completed round, or null. For display only.</summary>
    public string? LastFailure { get => Volatile.Read(ref field); set => Volatile.Write(ref field, value); }

    /// <summary>Returns a loop that has exceeded the timeout, or null.</summary>
    public LoopProgress? FindOverdueLoop() => Array.Find(_loops, loop => RemainingFor(loop.WorkingSince) <= TimeSpan.Zero);

    public void Report()
    {
        Restart();
        LastFailure = null;
        foreach (var loop in _loops)
        {
            loop.OnReported();
        }
    }

    /// <summary>Counts a completed round as a report of the services that are not loops.</summary>
    public void ReportForServices()
    {
        Volatile.Write(ref _roundCompletedAt, Clock.GetTimestamp());
        LastFailure = null;
    }

    public void Restart() => Volatile.Write(ref _restartedAt, Clock.GetTimestamp());

    /// <summary>Records that the member resigns because of this deadline.</summary>
    public void MarkMissed() => _isMissed = true;

    private TimeSpan RemainingFor(long workingSince)
    {
        if (workingSince == LoopProgress.Idle)
        {
            return Timeout;
        }

        return Timeout - Clock.GetElapsedTime(Math.Max(workingSince, RestartedAt));
    }
}
