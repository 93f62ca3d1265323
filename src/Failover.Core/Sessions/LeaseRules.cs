namespace Failover.Sessions;

/// <summary>
/// The settings of a member from which others determine when it must have stopped acting. They are sent in the handshake and stored with
/// the session, because members may temporarily have different settings.
/// </summary>
/// <param name="LeaseMs">How long the member may act after sending a renewal, in milliseconds.</param>
/// <param name="ClockRateTolerance">The fraction by which its clock rate may differ from another member's.</param>
internal sealed record LeaseRules(int LeaseMs, double ClockRateTolerance)
{
    /// <summary>Whether only lease expiry proves that the process has ended.</summary>
    public bool ExpiryOnly { get; init; }

    public TimeSpan Lease => TimeSpan.FromMilliseconds(LeaseMs);

    public static LeaseRules Of(TimeSpan lease, double clockRateTolerance, bool expiryOnly) =>
        new((int)Math.Ceiling(lease.TotalMilliseconds), clockRateTolerance) { ExpiryOnly = expiryOnly };

    /// <summary>
    /// Rule 3: the time without a renewal after which the lease has expired on every clock. Uses the greater of the two tolerances.
    /// </summary>
    public TimeSpan ExpiryTimeFor(LeaseRules coordinator) =>
        Lease * (1 + Math.Clamp(Math.Max(ClockRateTolerance, coordinator.ClockRateTolerance), 0, 1));
}
