namespace Failover;

/// <summary>The settings of the loop that repeats an <see cref="ILeaderRound"/>.</summary>
public sealed class LeaderLoopOptions
{
    /// <summary>
    /// How long a round is retried after its first failure. The last exception then becomes the service's failure, to which
    /// <see cref="ElectionOptions.ServiceFailureAction"/> applies. Default: 30 s. From zero, for no retries, to 1 day.
    /// </summary>
    /// <remarks>
    /// A period above four minutes delays or prevents the notification of a lasting failure. The election's
    /// <see cref="ElectionOptions.ProgressTimeout"/> keeps running during the retries, so it should be longer than this period.
    /// </remarks>
    public TimeSpan RetryPeriod { get; set; } = TimeSpan.FromSeconds(30);
}
