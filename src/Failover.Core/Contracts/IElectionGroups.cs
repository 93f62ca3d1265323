namespace Failover;

/// <summary>
/// Joins and leaves elections while the host runs, in groups that were declared with <c>AddElectionGroup</c>. Thread-safe.
/// </summary>
/// <remarks>
/// While this member has a session, a call completes when the cluster has recorded the change. Without one, such as before the host has
/// started, it does not wait, and the change is sent later. A host that is stopping leaves nothing, so its elections remain.
/// The member remembers its joins and leaves when it loses its session, and repeats its joins if the cluster is reinitialized.
/// A new process must join again.
/// <para>
/// If you stop the host with <c>IHost.StopAsync</c> instead of a signal, a <c>BackgroundService</c> should catch the
/// <see cref="OperationCanceledException"/> of a join. The host otherwise reports a failure, which <c>StopAsync</c> throws.
/// </para>
/// </remarks>
public interface IElectionGroups
{
    /// <summary>Makes this member a candidate of the election with the specified key, and creates the election if it is new.</summary>
    /// <param name="group">The name of the group.</param>
    /// <param name="key">The key; see <see cref="ElectionKey"/>.</param>
    /// <param name="cancellationToken">Cancels the wait, but does not undo the join.</param>
    /// <returns>The candidacy. Until it is left, every call returns the same instance, and disposing it once leaves.</returns>
    /// <exception cref="ArgumentException">The group is unknown, or the key is invalid.</exception>
    /// <exception cref="FailoverException">The cluster has reached its limit of elections. This member has not joined.</exception>
    /// <exception cref="OperationCanceledException">The wait was cancelled, or the host is stopping.</exception>
    Task<ICandidacy> JoinAsync(string group, string key, CancellationToken cancellationToken = default);

    /// <summary>
    /// Withdraws from an election, stops its leader services and releases its leadership. The election disappears if no running member is
    /// a candidate any more. Does nothing if this member has not joined it.
    /// </summary>
    /// <param name="group">The name of the group.</param>
    /// <param name="key">The key.</param>
    /// <param name="cancellationToken">Cancels the wait, but does not undo the leave.</param>
    /// <remarks>
    /// The call waits for the leader services even beyond <c>StopTimeout</c>, and the election's policy then decides on the successor.
    /// A leader service that leaves its own election does not wait for itself to stop.
    /// </remarks>
    /// <exception cref="ArgumentException">The group is unknown, or the key is invalid.</exception>
    Task LeaveAsync(string group, string key, CancellationToken cancellationToken = default);

    /// <summary>Joins the elections with the specified keys, and leaves all others of the group.</summary>
    /// <param name="group">The name of the group.</param>
    /// <param name="keys">The keys. Duplicates are ignored.</param>
    /// <param name="cancellationToken">Cancels the wait, but does not undo the changes.</param>
    /// <remarks>
    /// The call waits at most the group's <c>StopTimeout</c> for leader services to stop, and only for the keys that it changes. A key
    /// whose service is still running has no successor until that service ends. To follow a list periodically, prefer <c>UseKeys</c>.
    /// A voter also leaves the unlisted keys that its earlier process had joined.
    /// </remarks>
    /// <exception cref="ArgumentException">The group is unknown, or a key is invalid. Nothing has changed.</exception>
    /// <exception cref="FailoverException">
    /// The cluster has reached its limit of elections. The keys that did not fit are not joined, and all other changes are made. If this
    /// member's keys alone exceed the limit, nothing has changed.
    /// </exception>
    /// <exception cref="OperationCanceledException">The wait was cancelled, or the host is stopping.</exception>
    Task SetAsync(string group, IEnumerable<string> keys, CancellationToken cancellationToken = default);

    /// <summary>Returns the candidacy with the specified key, or null if this member has not joined that election.</summary>
    /// <param name="group">The name of the group.</param>
    /// <param name="key">The key.</param>
    /// <exception cref="ArgumentException">The group is unknown, or the key is invalid.</exception>
    ICandidacy? Find(string group, string key);

    /// <summary>Returns this member's candidacies in a group, ordered by key.</summary>
    /// <param name="group">The name of the group.</param>
    /// <exception cref="ArgumentException">The group is unknown.</exception>
    IReadOnlyList<ICandidacy> GetJoined(string group);

    /// <summary>Returns the groups whose key source this process has not yet read successfully, ordered by name.</summary>
    IReadOnlyList<string> GetUnreadGroups();
}
