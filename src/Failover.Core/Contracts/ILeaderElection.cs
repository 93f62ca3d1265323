namespace Failover;

/// <summary>
/// This member's view of one election. Registered as a keyed service under the election's name; if the host has only one election, it can
/// also be resolved without a key. A leader service gets its own from <see cref="Failover.Leadership.GetLeaderElection"/>. See also
/// <see cref="ILeaderElectionFactory"/>. Thread-safe.
/// </summary>
public interface ILeaderElection
{
    /// <summary>The name of the election.</summary>
    string Name { get; }

    /// <summary>
    /// The election's state as of the log entries that this member has applied. Its term may belong to another member, so fence writes with
    /// the <see cref="Leadership"/> under which the work began.
    /// </summary>
    ElectionSnapshot Current { get; }

    /// <summary>Whether this process may act as leader at this instant: <c>Leadership?.IsHeld == true</c>.</summary>
    bool IsLeader { get; }

    /// <summary>The leadership that this process currently holds, or null.</summary>
    Leadership? Leadership { get; }

    /// <summary>Waits until this process is the leader.</summary>
    /// <param name="cancellationToken">Cancels the wait.</param>
    /// <returns>A leadership that was held when the wait ended.</returns>
    /// <remarks>
    /// <para>
    /// A handover or a shutdown waits only for leader services. Work that you start after this call can still be running when the
    /// successor starts, even if it observes <see cref="Failover.Leadership.Token"/>. To avoid that, use a <see cref="LeaderService"/>.
    /// </para>
    /// <para>
    /// A member joins its cluster only after every hosted service has started. Call this method from the <c>ExecuteAsync</c> of a
    /// <c>BackgroundService</c>, not from <c>StartAsync</c>. A call from <c>StartAsync</c> with that method's token throws. With any other
    /// token, it blocks host startup, and warning 1405 is logged after 10 s.
    /// </para>
    /// </remarks>
    /// <exception cref="FailoverException">
    /// A hosted service passed the token of its <c>StartAsync</c>, so the wait would never complete.
    /// </exception>
    Task<Leadership> WaitForLeadershipAsync(CancellationToken cancellationToken = default);

    /// <summary>
    /// Streams the election's state: first the current snapshot, then one for each change, in order. If the reader falls more than 1,024
    /// changes behind, the stream throws an <see cref="InvalidOperationException"/>; call this method again to resume.
    /// </summary>
    /// <remarks>
    /// A change is a new leader or a vacancy, so pausing promotions does not produce a snapshot. A watch that starts with the host first
    /// yields term 0 and no leader, even while another member leads.
    /// </remarks>
    /// <param name="cancellationToken">Cancels the stream.</param>
    IAsyncEnumerable<ElectionSnapshot> WatchAsync(CancellationToken cancellationToken = default);

    /// <summary>
    /// Resigns the leadership that this process holds. Its leader services are stopped and awaited, and then the election's policy decides
    /// on the successor. This member is ineligible for the duration of the <c>Quarantine</c> setting.
    /// </summary>
    /// <remarks>The call resigns this member's current term, even if the caller is left over from an earlier one.</remarks>
    /// <param name="reason">The reason to record in the audit trail; at most 1,024 characters.</param>
    /// <param name="cancellationToken">Cancels the wait, but not the resignation.</param>
    /// <exception cref="ArgumentException">The reason is too long, or ends like the record of an approved drain or balance.</exception>
    /// <exception cref="LeadershipLostException">This process is not the leader.</exception>
    Task ResignAsync(string? reason = null, CancellationToken cancellationToken = default);

    /// <summary>
    /// Reports this member's progress, such as a replication offset. Among candidates of equal priority, the one with the highest position
    /// is promoted. Can be called frequently, and before the host has started; the latest value is used.
    /// </summary>
    /// <param name="position">Any number; higher is preferred. The position is 0 until it is first reported.</param>
    void ReportPosition(long position);

    /// <summary>Hands the leadership over from the current leader, whichever member that is, to another member.</summary>
    /// <param name="target">The member to promote, or null for the best candidate other than the current leader.</param>
    /// <param name="cancellationToken">Cancels the wait, but not the handover.</param>
    /// <returns>The election's state after the handover.</returns>
    /// <remarks>
    /// A handover waits for the leader services to stop. If a leader service hands over its own election, this method therefore returns as
    /// soon as the service is signaled to stop. The result then shows the upcoming vacancy, because the successor is not yet known.
    /// </remarks>
    /// <exception cref="FailoverException">The handover was rejected or aborted. The message gives the reason.</exception>
    Task<ElectionSnapshot> HandOverAsync(string? target = null, CancellationToken cancellationToken = default);

    /// <summary>
    /// Confirms, with a round trip to a majority of the voters, that the leadership was held at some instant after the call.
    /// </summary>
    /// <param name="cancellationToken">Cancels the wait.</param>
    /// <returns>The confirmed leadership.</returns>
    /// <exception cref="LeadershipLostException">This process is not the leader.</exception>
    /// <exception cref="FailoverException">A majority of the voters did not respond in time.</exception>
    Task<Leadership> ConfirmAsync(CancellationToken cancellationToken = default);
}
