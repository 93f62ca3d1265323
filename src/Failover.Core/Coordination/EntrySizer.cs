namespace Failover.Coordination;

/// <summary>
/// Chooses how many commands an entry takes, from how long this member needed for earlier promotions. A member neither renews nor confirms
/// while it applies an entry, so on a slow machine a full entry would cost every lease, and cause even more promotions.
/// </summary>
internal sealed class EntrySizer(TimeSpan lease)
{
    /// <summary>The smallest limit. Entries with less than half as many promotions are not measured: fixed costs dominate them.</summary>
    private const int MinCommands = 16;

    /// <summary>A renewal waits for up to four entries, two on each side, and must complete well within half a lease.</summary>
    private readonly TimeSpan _target = lease / 32;

    private int _limit;
    private TimeSpan? _measuredAt;

    /// <summary>The age at which a measurement no longer counts, because the machine's load has changed since.</summary>
    public static TimeSpan MaxAge { get; } = TimeSpan.FromMinutes(10);

    /// <summary>The limit. It starts low while the speed of the machine is unknown, and at most doubles per entry.</summary>
    public int LimitAt(TimeSpan now) => now - _measuredAt < MaxAge ? _limit : 2 * MinCommands;

    /// <summary>Records how long an entry with that many promotions took to apply.</summary>
    public void Applied(int promotions, TimeSpan duration, TimeSpan now)
    {
        if (promotions >= MinCommands / 2)
        {
            _limit = (int)Math.Clamp(promotions * (_target / duration), MinCommands, Math.Min(2 * LimitAt(now), EntryPlan.MaxCommands));
            _measuredAt = now;
        }
    }
}
