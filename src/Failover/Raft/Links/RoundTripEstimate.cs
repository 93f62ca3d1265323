namespace Failover.Raft;

/// <summary>The round trip to a member: the shorter of the last two samples, to ignore a single spike. Thread-safe.</summary>
internal sealed class RoundTripEstimate(TimeProvider time)
{
    /// <summary>A longer sample measures a pause of either process, because no connection could be opened over such a distance.</summary>
    public static readonly TimeSpan Max = TimeSpan.FromSeconds(2);

    /// <summary>The age at which the estimate needs a new sample, because the route may have changed.</summary>
    public static readonly TimeSpan MaxAge = TimeSpan.FromSeconds(10);

    /// <summary><see cref="Fastest"/> covers the last one or two such periods, which outlast a burst of load.</summary>
    public static readonly TimeSpan Period = TimeSpan.FromMinutes(5);

    private readonly Lock _lock = new();
    private long _sampledAt = time.GetTimestamp();
    private long _periodBegan = time.GetTimestamp();
    private long _last;
    private long _value;
    private long _fastest = Max.Ticks;
    private long _fastestInPeriod = Max.Ticks;

    public TimeSpan Value => new(Volatile.Read(ref _value));

    /// <summary>The shortest recent sample. Load only adds to a round trip, so this is the best estimate of the distance.</summary>
    public TimeSpan Fastest => new(Volatile.Read(ref _fastest));

    public bool IsStale => time.GetElapsedTime(Volatile.Read(ref _sampledAt)) >= MaxAge;

    /// <summary>Starts over with a guess for a new connection. The first response can only lower it.</summary>
    public void Reset(TimeSpan guess)
    {
        Add(guess);
        Add(guess);
    }

    public void Add(TimeSpan sample)
    {
        using var scope = _lock.EnterScope();
        _sampledAt = time.GetTimestamp();
        if (time.GetElapsedTime(_periodBegan, _sampledAt) >= Period)
        {
            (_periodBegan, _fastest, _fastestInPeriod) = (_sampledAt, _fastestInPeriod, Max.Ticks);
        }

        var ticks = Math.Min(sample.Ticks, Max.Ticks);
        (_fastest, _fastestInPeriod) = (Math.Min(ticks, _fastest), Math.Min(ticks, _fastestInPeriod));
        (_value, _last) = (Math.Min(ticks, _last), ticks);
    }
}
