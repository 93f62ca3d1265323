namespace Failover.Leaderships;

/// <summary>Carries a leader service's partition into its dependency injection scope.</summary>
internal sealed class PartitionScope
{
    private PartitionInfo? _partition;

    public void Set(PartitionInfo partition) => _partition = partition;

    /// <exception cref="InvalidOperationException">The scope does not belong to a partitioned leader service.</exception>
    public PartitionInfo Get() => _partition ?? throw new InvalidOperationException(
        "A PartitionInfo is available only in the scope of a service that was added with AddPartitionedLeaderService. Register "
        + "that service and those that need its partition as scoped or transient. Elsewhere, use IFailoverCluster.FindPartitionSet.");
}
