namespace Failover.IntegrationTests.Processes.Starvation;

/// <summary>Whose thread pools are starved in a cell of the matrix.</summary>
internal enum StarvedRole
{
    /// <summary>The first of two standbys by name, which is the successor unless its starvation counts.</summary>
    Standby,

    AllStandbys,

    Leader,

    Coordinator,

    /// <summary>The voter that wins the next Raft election, from before it takes office.</summary>
    NextCoordinator,

    AllFollowers,

    /// <summary>A majority of three voters, and a minority of five.</summary>
    CoordinatorAndFollower,

    /// <summary>Every member, beginning with the coordinator.</summary>
    All,
}
