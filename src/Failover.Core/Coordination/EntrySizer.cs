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

    /// <summary>The current limit. It starts low, because the speed of the machine is unknown, and at most doubles per entry.</summary>
    public int Limit { get; private set; } = 2 * MinCommands;

    /// <summary>Records how long an entry with that many promotions took to apply.</summary>
    public void Applied(int promotions, TimeSpan duration)
    {
        if (promotions >= MinCommands / 2)
        {
            Limit = (int)Math.Clamp(promotions * (_target / duration), MinCommands, Math.Min(2 * Limit, EntryPlan.MaxCommands));
        }
    }
}
