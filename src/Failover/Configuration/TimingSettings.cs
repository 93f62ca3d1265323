using Failover.Sessions;

namespace Failover.Configuration;

/// <summary>The timing options that are derived from a short lease if they are not set (docs/design/leases.md).</summary>
internal sealed class TimingSettings
{
    private static readonly TimeSpan Millisecond = TimeSpan.FromMilliseconds(1);

    public TimingSetting RenewalInterval { get; } = new(Timing.Default.RenewalInterval);

    public TimingSetting SafetyMargin { get; } = new(Timing.Default.SafetyMargin);

    public TimingSetting LowerElectionTimeout { get; } = new(Timing.Default.LowerElectionTimeout);

    public TimingSetting UpperElectionTimeout { get; } = new(Timing.Default.UpperElectionTimeout);

    public TimingSetting RequestTimeout { get; } = new(Timing.Default.RequestTimeout);

    public TimingSetting ConnectTimeout { get; } = new(Timing.Default.ConnectTimeout);

    /// <summary>Returns the timing for a lease. Options that are not set keep their defaults, unless it is too short for those.</summary>
    public Timing For(TimeSpan lease)
    {
        var timing = new Timing
        {
            Lease = lease,
            RenewalInterval = RenewalInterval.Value,
            SafetyMargin = SafetyMargin.Value,
            LowerElectionTimeout = LowerElectionTimeout.Value,
            UpperElectionTimeout = UpperElectionTimeout.Value,
            RequestTimeout = RequestTimeout.Value,
            ConnectTimeout = ConnectTimeout.Value,
        };
        if (lease >= Timing.Default.Lease || TimingRules.IsConsistent(timing))
        {
            return timing;
        }

        var derived = Derive(lease);
        return derived with { IsDerived = derived != timing };
    }

    /// <summary>Scales the defaults with the lease, and fits the timeouts to the options that are set.</summary>
    private Timing Derive(TimeSpan lease)
    {
        var (scale, defaults) = (lease / Timing.Default.Lease, Timing.Default);
        var renewal = RenewalInterval.Explicit ?? RoundDown(defaults.RenewalInterval * scale);
        var margin = SafetyMargin.Explicit ?? RoundDown(defaults.SafetyMargin * scale);
        var maxUpper = UpperElectionTimeout.Explicit ?? RoundDown((lease - (2 * renewal) - margin) / 4);
        var lower = LowerElectionTimeout.Explicit ?? Max(
            RoundDown(Min(defaults.LowerElectionTimeout * scale, maxUpper / 2)),
            TimingRules.MinElectionTimeout,
            3 * RequestTimeout.Explicit.GetValueOrDefault(),
            3 * ConnectTimeout.Explicit.GetValueOrDefault());
        return new Timing
        {
            Lease = lease,
            RenewalInterval = renewal,
            SafetyMargin = margin,
            LowerElectionTimeout = lower,
            UpperElectionTimeout = UpperElectionTimeout.Explicit ?? Max(Min(2 * lower, maxUpper), lower + Millisecond),
            RequestTimeout = RequestTimeout.Explicit ?? Min(defaults.RequestTimeout, RoundDown(lower / 3)),
            ConnectTimeout = ConnectTimeout.Explicit ?? Min(defaults.ConnectTimeout, RoundDown(lower / 3)),
        };
    }

    private static TimeSpan RoundDown(TimeSpan span) => TimeSpan.FromMilliseconds(span.Ticks / TimeSpan.TicksPerMillisecond);

    private static TimeSpan Min(params TimeSpan[] spans) => spans.Min();

    private static TimeSpan Max(params TimeSpan[] spans) => spans.Max();
}
