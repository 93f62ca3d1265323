using Failover.IntegrationTests.Promises.Checks;

namespace Failover.IntegrationTests.Promises.FailingWork;

/// <summary>An application whose service fails on a broken replica after it has run for the given time.</summary>
internal sealed record WorkCase(WorkloadKind Kind, int Replicas, int SecondsToFailure)
{
    /// <summary>The number of partitions or keys.</summary>
    public int Partitions { get; init; } = 6;

    /// <summary>Whether each process has a new member name, as in a Kubernetes Deployment.</summary>
    public bool HasGeneratedNames { get; init; }

    public FailureMode Mode { get; init; }

    /// <summary>If false, the lease of a crashed replica expires instead, as behind NAT.</summary>
    public bool ConfirmsCrashes { get; init; } = true;

    /// <summary>The time in which every replica can fail once.</summary>
    public int SecondsPerRound => Replicas * (SecondsToFailure + 2);
}
