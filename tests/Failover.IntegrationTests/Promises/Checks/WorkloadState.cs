namespace Failover.IntegrationTests.Promises.Checks;

/// <summary>One workload at one instant.</summary>
/// <param name="Workload">The workload.</param>
/// <param name="Declared">The elections that the application declares.</param>
/// <param name="Existing">The elections that the cluster lists.</param>
/// <param name="Served">The member whose leader service runs, by election.</param>
internal sealed record WorkloadState(
    Workload Workload, IReadOnlyList<string> Declared, IReadOnlyList<string> Existing, IReadOnlyDictionary<string, string> Served)
{
    /// <summary>The members that run the workload.</summary>
    public IReadOnlyList<string> Hosts { get; init; } = [];

    /// <summary>The elections with an open promotion request.</summary>
    public IReadOnlyList<string> AwaitingApproval { get; init; } = [];

    /// <summary>Whether a host's process has ended since operators last removed the undeclared elections.</summary>
    public bool HasLostProcess { get; init; }
}
