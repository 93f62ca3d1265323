namespace Failover;

/// <summary>This member's view of the cluster. Registered as a singleton service. Thread-safe.</summary>
public interface IFailoverCluster
{
    /// <summary>The name of this member.</summary>
    string Member { get; }

    /// <summary>The name of the coordinator as last known to this member, or null if none is known.</summary>
    /// <remarks>
    /// The coordinator is not the same as an election's leader. For the leader, see <see cref="ILeaderElection.Current"/>.
    /// </remarks>
    string? Coordinator { get; }

    /// <summary>The voters and non-voting members that have an open session, sorted by name. Empty until this member has joined.</summary>
    /// <remarks>
    /// The list reflects the log entries that this member has applied, so it stops changing while this member cannot reach a majority. A
    /// member that is missing from it may still be running.
    /// </remarks>
    IReadOnlyList<LiveMember> Members { get; }

    /// <summary>
    /// Streams <see cref="Members"/>: first the current list, then the new list after each change. A slow reader skips to the latest list.
    /// The stream ends when this member has left the cluster.
    /// </summary>
    /// <param name="cancellationToken">Cancels the stream.</param>
    IAsyncEnumerable<IReadOnlyList<LiveMember>> WatchMembersAsync(CancellationToken cancellationToken = default);

    /// <summary>
    /// Returns a partition set with the count that is committed to the log, or null if this member knows no such set yet. This member does
    /// not have to run the set's service.
    /// </summary>
    /// <param name="name">The name of the set, which is case-sensitive.</param>
    PartitionSet? FindPartitionSet(string name);
}
