namespace Failover.Storage;

/// <summary>Measures how long disk writes take, and when the pending one began. Supports one writer and any number of readers.</summary>
internal sealed class WriteClock(TimeProvider time)
{
    private long _since;
    private long _last;
    private long _previous;

    /// <summary>When the pending write began, on a private clock; null if there is none.</summary>
    public TimeSpan? Since => Volatile.Read(ref _since) is not 0 and var since ? time.GetElapsedTime(0, since) : null;

    /// <summary>The typical duration of a write: the shorter of the last two, to ignore a single spike.</summary>
    public TimeSpan Typical => new(Math.Min(Volatile.Read(ref _last), Volatile.Read(ref _previous)));

    public async ValueTask MeasureAsync(Func<ValueTask> write)
    {
        var began = time.GetTimestamp();
        Volatile.Write(ref _since, began);
        try
        {
            await write().ConfigureAwait(false);
            Volatile.Write(ref _previous, Volatile.Read(ref _last));
            Volatile.Write(ref _last, time.GetElapsedTime(began).Ticks);
        }
        finally
        {
            Volatile.Write(ref _since, 0);
        }
    }
}
