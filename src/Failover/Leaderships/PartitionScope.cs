namespace Failover.Leaderships;

/// <summary>Carries a leader service's partition into its dependency injection scope.</summary>
internal sealed class PartitionScope
{
    private Partition? _partition;

    public void Set(Partition partition) => _partition = partition;

    /// <exception cref="InvalidOperationException">The scope does not belong to a partitioned leader service.</exception>
    public Partition Get() => _partition ?? throw new InvalidOperationException(
        "A Partition is available only in the scope of a service that was added with AddPartitionedLeaderService. Register that service "
        + "and the services that need its partition as scoped or transient. Elsewhere, use IFailoverCluster.FindPartitionSet.");
}
