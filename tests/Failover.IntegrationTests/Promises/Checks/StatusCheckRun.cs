namespace Failover.IntegrationTests.Promises.Checks;

/// <summary>A run of <c>failover status --check</c>, and the facts about the elections that it selected.</summary>
internal sealed record StatusCheckRun(int ExitCode, string Output)
{
    /// <summary>Whether the queried member was connected to the cluster.</summary>
    public bool HasSession { get; init; } = true;

    /// <summary>The existing elections for which no leader service was running.</summary>
    public IReadOnlyList<string> Unserved { get; init; } = [];

    /// <summary>Whether a member was running with settings that the cluster must reject.</summary>
    public bool HasInvalidRegistration { get; init; }

    /// <summary>Whether the key source of a selected group was failing on a running member.</summary>
    public bool HasFailingSource { get; init; }
}
