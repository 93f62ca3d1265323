namespace Failover.Operations;

/// <summary>
/// The management operations of the cluster. This member forwards commands to the current coordinator, even if the coordinator changes.
/// Commands are validated but not authorized, so authorize callers first. Registered as a singleton service. Thread-safe.
/// </summary>
public interface IFailoverOperations
{
    /// <summary>This member's view of the cluster. Its list of elections is built on first use.</summary>
    ClusterStatus Status { get; }

    /// <summary>
    /// A human-readable explanation of why this member's view of the cluster may be out of date; null while the member has a valid lease.
    /// While it is set, a reported leader is only the last known one.
    /// </summary>
    string? Outage { get; }

    /// <summary>
    /// The message of the fatal error that stopped this member, which only a restart of the process resolves; otherwise null.
    /// </summary>
    string? Failure { get; }

    /// <summary>Returns this member's view of one election, or null if it does not exist. Other elections are not read.</summary>
    /// <param name="name">The exact name of the election.</param>
    ElectionStatus? FindElection(string name);

    /// <summary>
    /// Streams the cluster's state: first the current state, then the latest after each change. A slow reader skips intermediate states.
    /// </summary>
    /// <param name="cancellationToken">Cancels the stream.</param>
    IAsyncEnumerable<ClusterStatus> WatchAsync(CancellationToken cancellationToken = default);

    /// <summary>Returns the audit records after the specified number, oldest first. The latest 1,000 records are retained.</summary>
    /// <param name="after">The number of the last known record; 0 for all that are retained.</param>
    /// <param name="most">The maximum number of records to return, from 1 to 1,000.</param>
    /// <exception cref="ArgumentOutOfRangeException">An argument is out of range.</exception>
    IReadOnlyList<Audit.AuditRecord> ReadAudit(long after, int most);

    /// <summary>
    /// Returns the audit records that operators caused, oldest first. The latest 1,000 are retained, however many automatic records follow
    /// them. Their numbers have gaps, so they cannot be verified as a chain.
    /// </summary>
    /// <param name="after">The number of the last known record; 0 for all that are retained.</param>
    /// <exception cref="ArgumentOutOfRangeException"><paramref name="after"/> is negative.</exception>
    IReadOnlyList<Audit.AuditRecord> ReadDecisions(long after);

    /// <summary>
    /// Executes an operator command. It takes effect at most once, even if it is retried with the same idempotency key through any member.
    /// Invalid operator input never throws; the rejection is returned in the result and recorded in the audit trail.
    /// </summary>
    /// <param name="command">The command, with its actor and idempotency key.</param>
    /// <param name="cancellationToken">Cancels the wait, but not the command.</param>
    /// <returns>
    /// The result of the command. If there is no response within the operation timeout, the outcome is
    /// <see cref="OperatorOutcome.Unavailable"/> or <see cref="OperatorOutcome.Unknown"/>.
    /// </returns>
    /// <remarks>
    /// A <see cref="LeaderService"/> that hands over or ends its own leadership immediately gets <see cref="OperatorOutcome.Unknown"/>,
    /// because the command completes only after the service stops. Use <see cref="ILeaderElection.HandOverAsync"/> or
    /// <see cref="ILeaderElection.ResignAsync"/> instead.
    /// </remarks>
    Task<OperatorResult> ExecuteAsync(OperatorCommand command, CancellationToken cancellationToken = default);

    /// <summary>Executes a command on each selected election, as <see cref="ExecuteAllAsync"/> does.</summary>
    /// <param name="selector">The elections. It must not be empty; use <see cref="ElectionSelector.All"/> for all.</param>
    /// <param name="create">Returns the command for an election, or null to skip it.</param>
    /// <param name="cancellationToken">Cancels the wait and the commands that have not been sent.</param>
    /// <exception cref="ElectionSelectorException">The selector is empty or invalid, or names something unknown.</exception>
    /// <exception cref="ArgumentException">There are more than <see cref="BulkResult.MaxElections"/> commands.</exception>
    /// <exception cref="FailoverException">This member has no session, so its view may be out of date.</exception>
    Task<BulkResult> ExecuteEachAsync(
        ElectionSelector selector, Func<ElectionStatus, OperatorCommand?> create, CancellationToken cancellationToken = default) =>
        BulkExecution.ExecuteEachAsync(this, selector, create, cancellationToken);

    /// <summary>
    /// Executes commands on many elections concurrently. Each is validated, audited and applied independently. They may share one
    /// <see cref="OperatorNote"/>, because each idempotency key is derived from its key and the election. The removals of all partitions
    /// of a set become the removal of the set.
    /// </summary>
    /// <param name="commands">The commands; at most <see cref="BulkResult.MaxElections"/>.</param>
    /// <param name="cancellationToken">Cancels the wait and the commands that have not been sent.</param>
    /// <exception cref="ArgumentException">There are too many commands, one has no election, or two share an election and key.</exception>
    /// <remarks>
    /// The cluster retains only the latest 1,000 results. To retry more commands safely, set their expected terms or revisions.
    /// </remarks>
    Task<BulkResult> ExecuteAllAsync(IReadOnlyList<OperatorCommand> commands, CancellationToken cancellationToken = default);

    /// <summary>Drains a member, and optionally approves the handovers that its elections' built-in policies require.</summary>
    /// <param name="command">The drain. A dry run returns the planned handovers and their approvals so far.</param>
    /// <param name="approve">
    /// Whether the actor approves the handovers. If a policy requires several operators, each calls this method, and nothing moves until
    /// the last one does. The member is drained only if all handovers succeed. If false, this is <see cref="ExecuteAsync"/>.
    /// </param>
    /// <param name="cancellationToken">Cancels the handovers that have not started, and the drain.</param>
    /// <exception cref="FailoverException">No coordinator responded in time, and nothing has moved.</exception>
    Task<DrainResult> DrainAsync(OperatorCommand.DrainMember command, bool approve, CancellationToken cancellationToken = default);

    /// <summary>
    /// Runs a failover drill: hands the leadership over to the target and back to the original leader, and measures both intervals without
    /// a leader.
    /// </summary>
    /// <param name="there">
    /// The first handover, to its target or to the best other candidate. Its idempotency key identifies the drill, and the keys of both
    /// handovers are derived from it. A dry run reports what both handovers would do.
    /// </param>
    /// <param name="cancellationToken">Cancels the wait. A handover that has started still completes.</param>
    Task<OperatorResult> DrillAsync(OperatorCommand.HandOverLeadership there, CancellationToken cancellationToken = default);

    /// <summary>Runs drills on many elections, four at a time, under the rules of <see cref="ExecuteAllAsync"/>.</summary>
    /// <param name="drills">The first handover of each drill.</param>
    /// <param name="cancellationToken">Cancels the wait and the drills that have not started.</param>
    Task<BulkResult> DrillAllAsync(
        IReadOnlyList<OperatorCommand.HandOverLeadership> drills, CancellationToken cancellationToken = default) =>
        BulkExecution.ExecuteAllAsync(
            this,
            drills,
            (drill, token) => DrillAsync((OperatorCommand.HandOverLeadership)drill, token),
            BulkExecution.MaxDrillsAtOnce,
            cancellationToken);

    /// <summary>
    /// Distributes leaderships evenly across the eligible members. Each call performs a limited number of handovers, so repeat it until
    /// <see cref="BalanceReport.Remaining"/> is 0. Leaderships return to candidates with a higher priority. Leaders that an operator chose
    /// are not moved.
    /// </summary>
    /// <param name="by">The requesting actor. The idempotency keys of the handovers are derived from its key.</param>
    /// <param name="elections">The elections to balance, or null for all.</param>
    /// <param name="dryRun">Whether to return all planned handovers without performing them.</param>
    /// <param name="cancellationToken">Cancels the wait. Handovers that have started still complete.</param>
    /// <exception cref="FailoverException">No coordinator responded in time.</exception>
    Task<BalanceReport> BalanceAsync(
        OperatorNote by, IReadOnlySet<string>? elections = null, bool dryRun = false, CancellationToken cancellationToken = default);

    /// <summary>Balances the selected elections, and optionally approves the handovers that require it.</summary>
    /// <param name="request">The actor, the elections and the options.</param>
    /// <param name="cancellationToken">Cancels the wait. Handovers that have started still complete.</param>
    /// <exception cref="ElectionSelectorException">The selector is invalid, or names something unknown.</exception>
    /// <exception cref="ArgumentException">The request approves, but its note is invalid or not an operator's.</exception>
    /// <exception cref="FailoverException">No coordinator responded in time.</exception>
    Task<BalanceReport> BalanceAsync(BalanceRequest request, CancellationToken cancellationToken);

    /// <summary>Returns the coordinator's explanation of an election's state, or null if the election does not exist.</summary>
    /// <param name="election">The name of the election.</param>
    /// <param name="cancellationToken">Cancels the wait.</param>
    /// <exception cref="FailoverException">No coordinator responded in time. The message lists the unreachable members.</exception>
    Task<Explanation?> ExplainAsync(string election, CancellationToken cancellationToken = default);

    /// <summary>Returns the coordinator's explanation of each selected election.</summary>
    /// <param name="selector">The elections. An empty selector selects all.</param>
    /// <param name="cancellationToken">Cancels the wait.</param>
    /// <exception cref="ElectionSelectorException">The selector is invalid, or names something unknown.</exception>
    /// <exception cref="FailoverException">No coordinator responded in time.</exception>
    Task<IReadOnlyList<Explanation>> ExplainEachAsync(ElectionSelector selector, CancellationToken cancellationToken = default) =>
        BulkExecution.ExplainAllAsync(
            this,
            (selector ?? throw new ArgumentNullException(nameof(selector))).Select(Status, cancellationToken)
                .Select(election => election.Name),
            cancellationToken);

    /// <summary>Sends one test alert from this member to each configured receiver and returns the results.</summary>
    /// <param name="cancellationToken">Cancels the wait.</param>
    Task<AlertTest> TestAlertsAsync(CancellationToken cancellationToken = default);
}
