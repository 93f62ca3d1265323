namespace Failover;

/// <summary>How long a member is excluded as a candidate after it gives up a leadership.</summary>
public sealed class QuarantineOptions
{
    /// <summary>The quarantine after <see cref="ILeaderElection.ResignAsync"/>. Default: 10 s. From 0 to 1 day.</summary>
    public TimeSpan AfterResignation { get; set; } = TimeSpan.FromSeconds(10);

    /// <summary>The quarantine after a leader service fails. Default: 30 s. From 0 to 1 day.</summary>
    public TimeSpan AfterServiceFailure { get; set; } = TimeSpan.FromSeconds(30);
}
