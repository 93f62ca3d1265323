namespace Failover.Leaderships;

/// <summary>Carries a leader service's partition or key into its dependency injection scope.</summary>
internal sealed class ElectionScope
{
    private PartitionInfo? _partition;
    private ElectionKey? _key;

    public void Set(PartitionInfo? partition, ElectionKey? key) => (_partition, _key) = (partition, key);

    /// <exception cref="InvalidOperationException">The scope does not belong to a partitioned leader service.</exception>
    public PartitionInfo GetPartition() => _partition ?? throw new InvalidOperationException(
        "A PartitionInfo is available only in the scope of a service that was added with AddPartitionedLeaderService. Register "
        + "that service and those that need its partition as scoped or transient. Elsewhere, use IFailoverCluster.FindPartitionSet.");

    /// <exception cref="InvalidOperationException">The scope does not belong to a leader service of a group.</exception>
    public ElectionKey GetKey() => _key ?? throw new InvalidOperationException(
        "An ElectionKey is available only in the scope of a leader service of an election group. Register that service and those that "
        + "need its key as scoped or transient. In a leadership handler, use Leadership.Key or ElectionSnapshot.Key.");
}
