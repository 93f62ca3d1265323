namespace Failover.Leases;

/// <summary>An empty work item that measures how long it waits in the thread pool's queue. Thread-safe.</summary>
internal sealed class ThreadPoolProbe : IThreadPoolWorkItem
{
    private readonly TimeProvider _time;
    private readonly long _queuedAt;
    private long _ranAt = long.MaxValue;

    /// <summary>Queues the work item.</summary>
    public ThreadPoolProbe(TimeProvider time)
    {
        (_time, _queuedAt) = (time, time.GetTimestamp());
        ThreadPool.UnsafeQueueUserWorkItem(this, preferLocal: false);
    }

    public bool HasRun => Volatile.Read(ref _ranAt) != long.MaxValue;

    /// <summary>When it was queued, on the provider's monotonic clock.</summary>
    public TimeSpan QueuedAt => _time.GetElapsedTime(0, _queuedAt);

    /// <summary>The time since it was queued.</summary>
    public TimeSpan Age => _time.GetElapsedTime(_queuedAt);

    /// <summary>How long it has waited so far.</summary>
    public TimeSpan Delay => _time.GetElapsedTime(_queuedAt, Math.Min(Volatile.Read(ref _ranAt), _time.GetTimestamp()));

    public void Execute() => Volatile.Write(ref _ranAt, _time.GetTimestamp());
}
