namespace Failover.IntegrationTests.Processes.Starvation;

/// <summary>What happens once the cluster has noticed the starvation.</summary>
internal enum Disturbance
{
    Nothing,

    LeaderCrashes,

    /// <summary>An operator requests a handover without a target.</summary>
    Handover,

    HandoverToStarvedMember,

    /// <summary>The leader's connection to the coordinator is reset.</summary>
    LeaderConnectionReset,

    /// <summary>The connection on which a non-voting leader receives the state is reset.</summary>
    StateConnectionReset,

    /// <summary>The request that the leader's crash opened before the starvation gets the second of two approvals.</summary>
    SecondApproval,
}
