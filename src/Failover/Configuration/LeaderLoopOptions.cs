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

    /// <summary>
    /// How many rounds of this loop may run at once in this process, across its keys or partitions. The others wait in the order in which
    /// they became due. Default: null, for no limit. At least 1.
    /// </summary>
    /// <remarks>
    /// <para>
    /// A limit requires an <see cref="ElectionOptions.ProgressTimeout"/>, because a few hung rounds would otherwise stop every key
    /// silently. Waiting counts toward that timeout only after the running rounds have gone a whole timeout without a completion or a
    /// report. A <see cref="LeaderService"/> of the same election must report its own progress meanwhile.
    /// </para>
    /// <para>
    /// A round keeps its slot until it ends, even if it ignores its token, but the delay before a retry holds none. The interval counts
    /// from the round's real start. <see cref="RetryPeriod"/> includes the waiting, and a retry that is waiting when it ends still runs.
    /// </para>
    /// <para>
    /// While the running rounds report progress, the others can wait indefinitely without a failure. The gauge
    /// <c>failover.round.longest_wait</c> shows how long the oldest of them has waited, so alert if it exceeds the delay that you accept.
    /// </para>
    /// </remarks>
    public int? MaxConcurrency { get; set; }
}
