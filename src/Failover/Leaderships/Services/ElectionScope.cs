namespace Failover.Leaderships;

/// <summary>Carries a leader service's leadership, partition and key into its dependency injection scope and its child scopes.</summary>
internal sealed class ElectionScope(IServiceProvider provider, RootServices root)
{
    private const string Lifetimes = "Register that service and those that need it as scoped or transient.";

    /// <summary>
    /// A scope does not know its parent, so it takes the run of the async flow that first uses it. The root scope takes none, because its
    /// singletons would keep the first key for all others.
    /// </summary>
    public ServiceRun? Run { get; set; } = root.IsRoot(provider) ? null : ServiceRun.Current;

    /// <exception cref="InvalidOperationException">The scope does not belong to a leader service.</exception>
    public Leadership GetLeadership() => Run?.Leadership ?? throw new InvalidOperationException(
        $"A Leadership is available only in the scopes of a leader service. {Lifetimes} Elsewhere, use ILeaderElection.Leadership.");

    /// <exception cref="InvalidOperationException">The scope does not belong to a partitioned leader service.</exception>
    public PartitionInfo GetPartition() => Run?.Partition ?? throw new InvalidOperationException(
        "A PartitionInfo is available only in the scopes of a service of a set that was declared with AddPartitionSet or " +
        $"AddPartitionedLeaderService. {Lifetimes} Elsewhere, use IFailoverCluster.FindPartitionSet.");

    /// <exception cref="InvalidOperationException">The scope does not belong to a leader service of a group.</exception>
    public ElectionKey GetKey()
    {
        if (Run?.Leadership is not { } leadership)
        {
            throw new InvalidOperationException(
                $"An ElectionKey is available only in the scopes of a leader service of an election group. {Lifetimes} In a leadership " +
                "handler, use Leadership.Key or ElectionSnapshot.Key.");
        }

        return leadership.Key ?? throw new InvalidOperationException(
            $"Election '{leadership.Election}' has no ElectionKey, because it belongs to no election group. To run the service once for " +
            "each key, declare the name with AddElectionGroup.");
    }
}
