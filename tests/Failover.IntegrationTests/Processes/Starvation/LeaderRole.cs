namespace Failover.IntegrationTests.Processes.Starvation;

/// <summary>Which kind of member leads the shared election when the starvation begins.</summary>
internal enum LeaderRole
{
    NonVoter,

    Follower,

    /// <summary>The other voters lead nothing, so the coordinator's step-down becomes due during the starvation.</summary>
    Coordinator,
}
