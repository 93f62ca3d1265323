namespace Failover.IntegrationTests.Processes.Starvation;

/// <summary>A cell of the starvation matrix: who is starved, what happens meanwhile, and the documented cost.</summary>
internal sealed record StarvationCell(string Name, StarvedRole Starved, Disturbance Meanwhile, StarvationCost Cost)
{
    public int Voters { get; init; } = 3;

    public LeaderRole Leader { get; init; }

    /// <summary>The round-trip time of connections to the voters, or null for direct connections.</summary>
    public TimeSpan? RoundTrip { get; init; }

    /// <summary>The time between the starvation of one member and the next.</summary>
    public TimeSpan Stagger { get; init; }

    /// <summary>How long each work item waits in a pool that is slow but makes progress, or null for a pool that makes none.</summary>
    public TimeSpan? PoolDelay { get; init; }

    public TimeSpan Lease { get; init; } = TimeSpan.FromSeconds(4);

    public string[] Settings { get; init; } = [];

    /// <summary>False if the documented cost applies, but the shared election keeps its leader.</summary>
    public bool NeedsSuccessor { get; init; } = true;

    /// <summary>Whether the outcome depends on free cores, so that no other cluster may start during the cell.</summary>
    public bool NeedsFreeCores { get; init; }

    /// <summary>Whether the cell belongs to the default test run.</summary>
    public bool IsDefault { get; init; }

    public StarvationOutcome Expected => new(Cost.Expired, NeedsSuccessor ? Cost.Successor : SuccessorStart.NotNeeded);
}
