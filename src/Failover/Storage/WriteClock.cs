namespace Failover.Storage;

/// <summary>Records when the pending disk write began. Supports one writer and any number of readers.</summary>
internal sealed class WriteClock(TimeProvider time)
{
    private long _since;

    /// <summary>When the pending write began, on a private clock; null if there is none.</summary>
    public TimeSpan? Since => Volatile.Read(ref _since) is not 0 and var since ? time.GetElapsedTime(0, since) : null;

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
