namespace Failover;

/// <summary>The settings of an election group's <see cref="IElectionKeySource"/>.</summary>
public sealed class KeySourceOptions
{
    /// <summary>
    /// Whether members read different lists, such as the tenants of their own region. If false, each list is complete for the group, so a
    /// vacant election whose key it lacks is retired. Configure the same on all members. Default: false.
    /// </summary>
    public bool KeysDifferByMember { get; set; }

    /// <summary>How long a read may take before it is cancelled and counts as failed. Default: 1 min. From 1 ms to 1 day.</summary>
    public TimeSpan Timeout { get; set; } = TimeSpan.FromMinutes(1);
}
