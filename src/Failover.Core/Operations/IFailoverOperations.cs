namespace Failover.Operations;

/// <summary>
/// What operators may do at this member, which passes it to the coordinator, wherever that is and moves to. In dependency injection as
/// a singleton; safe to use from any thread. It checks what is asked, not who asks: authorize before.
/// </summary>
public interface IFailoverOperations
{
    /// <summary>The cluster, as this member has it.</summary>
    ClusterStatus Status { get; }

    /// <summary>
    /// Why this member's view of the cluster may be out of date, as a message for people; null while the member has a valid lease. While it
    /// is set, a reported leader is only the last known one. Much cheaper than reading <see cref="Status"/>.
    /// </summary>
    string? Outage => Status is { HasSession: false } status ? OutageText.Of(status.Member, status.Outage) : null;

    /// <summary>
    /// Streams the cluster's state: the present one first, then the newest after each change. A slow reader skips states in between.
    /// </summary>
    /// <param name="cancellationToken">Ends the stream.</param>
    IAsyncEnumerable<ClusterStatus> WatchAsync(CancellationToken cancellationToken = default);

    /// <summary>Returns the kept records of the audit trail after that number, oldest first; the latest 1,000 are kept.</summary>
    /// <param name="after">The number of the last record that is known; 0 for all that are kept.</param>
    /// <param name="most">How many to return at the most. From 1 to 1,000.</param>
    /// <exception cref="ArgumentOutOfRangeException">A number is out of range.</exception>
    IReadOnlyList<Audit.AuditRecord> ReadAudit(long after, int most);

    /// <summary>
    /// Returns the audit records that operators caused, oldest first. The latest 1,000 are retained, however many automatic records follow
    /// them. Their numbers have gaps, so they cannot be verified as a chain.
    /// </summary>
    /// <param name="after">The number of the last known record; 0 for all that are retained.</param>
    /// <exception cref="ArgumentOutOfRangeException"><paramref name="after"/> is negative.</exception>
    IReadOnlyList<Audit.AuditRecord> ReadDecisions(long after) =>
        [.. ReadAudit(after, Audit.AuditTrail.Length).Where(Audit.OperatorDecisions.IsDecision)];

    /// <summary>
    /// Does what an operator asks, once, however often it is repeated under the same key, through whichever member. Never throws for
    /// what an operator wrote: that is refused in the result, and in the audit trail.
    /// </summary>
    /// <param name="command">What is asked, by whom, and under which key.</param>
    /// <param name="cancellationToken">Ends the wait, not the command.</param>
    /// <returns>How it ended. Without an answer within the operation timeout: <see cref="OperatorOutcome.Unavailable"/> or
    /// <see cref="OperatorOutcome.Unknown"/>.</returns>
    /// <remarks>
    /// A <see cref="LeaderService"/> that moves or ends its own leadership gets <see cref="OperatorOutcome.Unknown"/> at once, because that
    /// takes place when the service has ended. <see cref="ILeaderElection.HandOverAsync"/> and <see cref="ILeaderElection.ResignAsync"/>
    /// suit it better.
    /// </remarks>
    Task<OperatorResult> ExecuteAsync(OperatorCommand command, CancellationToken cancellationToken = default);

    /// <summary>
    /// Rehearses a failover: hands over to the target, and back to the member that led, and measures both times without a leader.
    /// </summary>
    /// <param name="there">The first hand-over: its target, or the best other candidate, leads meanwhile. Its key is the drill's; the two
    /// hand-overs have keys of their own, derived from it. A dry run says what both would do.</param>
    /// <param name="cancellationToken">Ends the wait; a hand-over that has begun is finished.</param>
    Task<OperatorResult> DrillAsync(OperatorCommand.HandOverLeadership there, CancellationToken cancellationToken = default);

    /// <summary>
    /// Spreads the leaderships evenly over the members that may hold them, by hand-overs, a few at a time: repeat it while
    /// <see cref="BalanceReport.Remaining"/> is not 0. Candidates with a higher priority get theirs back. What an operator decided stays.
    /// </summary>
    /// <param name="by">Who asks. The hand-overs have keys of their own, derived from its key.</param>
    /// <param name="elections">The only elections that may be moved; null for all.</param>
    /// <param name="dryRun">Whether to say only which hand-overs would be made: all of them.</param>
    /// <param name="cancellationToken">Ends the wait; hand-overs that have begun are finished.</param>
    /// <exception cref="FailoverException">No coordinator answered in time.</exception>
    Task<BalanceReport> BalanceAsync(
        OperatorNote by, IReadOnlySet<string>? elections = null, bool dryRun = false, CancellationToken cancellationToken = default) =>
        Task.FromException<BalanceReport>(new NotSupportedException("This implementation does not balance."));

    /// <summary>Asks the coordinator why an election is as it is; null where there is no such election.</summary>
    /// <param name="election">The election.</param>
    /// <param name="cancellationToken">Ends the wait.</param>
    /// <exception cref="FailoverException">No coordinator answered in time; the message names the members that are missing.</exception>
    Task<Explanation?> ExplainAsync(string election, CancellationToken cancellationToken = default);

    /// <summary>Sends a test alert from this member to each receiver that is configured, once, and says what came back.</summary>
    /// <param name="cancellationToken">Ends the wait.</param>
    Task<AlertTest> TestAlertsAsync(CancellationToken cancellationToken = default) =>
        Task.FromResult(new AlertTest { Member = Status.Member, Receivers = [] });
}
