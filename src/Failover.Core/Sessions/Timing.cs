namespace Failover.Sessions;

/// <summary>
/// The timing settings that all components of a member share. They are derived once from the options, and kept together because they depend
/// on each other.
/// </summary>
internal sealed record Timing
{
    /// <summary>The timing that results from the default options.</summary>
    public static Timing Default { get; } = new();

    /// <summary>How long a member may act after its last confirmed renewal was sent.</summary>
    public TimeSpan Lease { get; init; } = TimeSpan.FromSeconds(2);

    /// <summary>How long before the end of its lease a member stops acting.</summary>
    public TimeSpan SafetyMargin { get; init; } = TimeSpan.FromMilliseconds(200);

    /// <summary>The bound on the difference of clock rates between members.</summary>
    public double ClockRateTolerance { get; init; } = 0.02;

    /// <summary>How often members renew their sessions.</summary>
    public TimeSpan RenewalInterval { get; init; } = TimeSpan.FromMilliseconds(250);

    /// <summary>The minimum time without contact from the coordinator before a voter starts a Raft election.</summary>
    public TimeSpan LowerElectionTimeout { get; init; } = TimeSpan.FromMilliseconds(150);

    /// <summary>The maximum election timeout. Each attempt uses a random value between the two bounds.</summary>
    public TimeSpan UpperElectionTimeout { get; init; } = TimeSpan.FromMilliseconds(300);

    /// <summary>The minimum timeout for a response.</summary>
    public TimeSpan RequestTimeout { get; init; } = TimeSpan.FromMilliseconds(50);

    /// <summary>The initial connection timeout. It grows for a member with high latency.</summary>
    public TimeSpan ConnectTimeout { get; init; } = TimeSpan.FromMilliseconds(50);

    /// <summary>Whether timings that were not set were derived from a short lease.</summary>
    public bool IsDerived { get; init; }

    /// <summary>The shortest lease that outlasts the replacement of a stalled coordinator (docs/design/raft.md).</summary>
    public TimeSpan MinLease => (4 * UpperElectionTimeout) + (2 * RenewalInterval) + SafetyMargin;

    /// <summary>The longest normal wait for a confirmation: two heartbeats, each within an eighth of the lease.</summary>
    public TimeSpan MaxConfirmationTime => Lease / 4;

    /// <summary>How often the coordinator sends heartbeats.</summary>
    public TimeSpan HeartbeatInterval => LowerElectionTimeout / 2;

    /// <summary>The delay after a failed connection or proposal. A short lease shortens it, by way of the election timeout.</summary>
    public TimeSpan RetryDelay => new(Math.Min(LowerElectionTimeout.Ticks, Default.LowerElectionTimeout.Ticks) / 3);
}
