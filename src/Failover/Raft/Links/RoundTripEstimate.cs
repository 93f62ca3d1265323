namespace Failover.Raft;

/// <summary>The round trip to a member: the shorter of the last two samples, to ignore a single spike. Thread-safe.</summary>
internal sealed class RoundTripEstimate
{
    /// <summary>A longer sample measures a pause of either process, because no connection could be opened over such a distance.</summary>
    public static readonly TimeSpan Max = TimeSpan.FromSeconds(2);

    private long _last;
    private long _value;
    private long _fastest = Max.Ticks;

    public TimeSpan Value => new(Volatile.Read(ref _value));

    /// <summary>The shortest sample ever. Load only adds to a round trip, so this is the best estimate of the distance.</summary>
    public TimeSpan Fastest => new(Volatile.Read(ref _fastest));

    /// <summary>Starts over with a guess for a new connection. The first response can only lower it.</summary>
    public void Reset(TimeSpan guess)
    {
        Add(guess);
        Add(guess);
    }

    public void Add(TimeSpan sample)
    {
        var ticks = Math.Min(sample.Ticks, Max.Ticks);
        Volatile.Write(ref _fastest, Math.Min(ticks, Volatile.Read(ref _fastest)));
        Volatile.Write(ref _value, Math.Min(ticks, Interlocked.Exchange(ref _last, ticks)));
    }
}
