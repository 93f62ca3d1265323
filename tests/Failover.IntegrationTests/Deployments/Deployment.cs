namespace Failover.IntegrationTests.Deployments;

/// <summary>How the replicas are replaced. Except in a rolling deployment, all new ones are cold until the work runs again.</summary>
public enum Deployment
{
    /// <summary>Each old replica stops when its replacement, which has a new name, has passed its warm-up check.</summary>
    Rolling,

    /// <summary>All old replicas stop, and their replacements then start in turn, with new names.</summary>
    StopFirst,

    /// <summary>The replicas and the voter stop, and then return in turn with the same names.</summary>
    FullRestart,

    /// <summary>A full restart in which the replicas return while the new coordinator still waits for candidates.</summary>
    SimultaneousRestart,

    /// <summary>All replicas crash, and then return in turn with the same names.</summary>
    CrashOfAll,
}
