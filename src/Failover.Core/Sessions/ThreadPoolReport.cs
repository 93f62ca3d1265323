namespace Failover.Sessions;

/// <summary>The state of a member's thread pool probe, which the member sends with each renewal.</summary>
/// <param name="DelayMs">How long the last completed probe waited, or how long the pending one has waited if that is longer.</param>
/// <param name="AgeMs">The time since the last completed probe was queued.</param>
internal sealed record ThreadPoolReport(int DelayMs, int AgeMs)
{
    /// <summary>Whether a member with this lease duration counts as starved.</summary>
    public bool IsStarved(TimeSpan lease) => DelayMs >= lease.TotalMilliseconds / 2;

    /// <summary>
    /// Whether the pool is fast enough for a Raft election. The limit is below the default renewal interval, so the first renewal after
    /// a blocked probe exceeds it.
    /// </summary>
    public bool IsPrompt(TimeSpan lease) => DelayMs < lease.TotalMilliseconds / 10;
}
