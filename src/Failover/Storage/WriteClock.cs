namespace Failover.Storage;

/// <summary>Records when the pending disk write began. Supports one writer and any number of readers.</summary>
internal sealed class WriteClock(TimeProvider time)
{
    private long _since;

    /// <summary>When the pending write began, on a private clock; null if there is none.</summary>
    public TimeSpan? Since
    {
        get
        {
            var since = Volatile.Read(ref _since);
            return since == 0 ? null : time.GetElapsedTime(0, since);
        }
    }

    public async ValueTask TrackAsync(Func<ValueTask> write)
    {
        Volatile.Write(ref _since, time.GetTimestamp());
        try
        {
            await write().ConfigureAwait(false);
        }
        finally
        {
            Volatile.Write(ref _since, 0);
        }
    }
}
