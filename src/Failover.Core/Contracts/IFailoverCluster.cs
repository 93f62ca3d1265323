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
}
