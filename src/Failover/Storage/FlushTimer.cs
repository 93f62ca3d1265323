namespace Failover.Storage;

/// <summary>Estimates how long a flush takes at present: the shorter of the last two, to ignore a single spike. Thread-safe.</summary>
internal sealed class FlushTimer(TimeProvider time)
{
    private long _last;
    private long _typical;

    public TimeSpan Typical => new(Volatile.Read(ref _typical));

    /// <summary>Runs and times a write that needs one flush.</summary>
    public void Measure(Action write)
    {
        var began = time.GetTimestamp();
        write();
        var ticks = time.GetElapsedTime(began).Ticks;
        Volatile.Write(ref _typical, Math.Min(ticks, Interlocked.Exchange(ref _last, ticks)));
    }
}
