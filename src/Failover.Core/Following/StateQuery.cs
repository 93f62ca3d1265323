using System.Text.Json.Serialization;

namespace Failover.Following;

/// <summary>A non-voting member's request to a voter for everything committed after its current state.</summary>
/// <param name="Origin">The <see cref="Elections.ClusterState.Origin"/> of that state, or null if it has none yet.</param>
/// <param name="Index">The index of the last entry applied to that state.</param>
/// <param name="PatienceMs">The maximum time to wait for a response, which may be empty.</param>
internal sealed record StateQuery(string? Origin, long Index, int PatienceMs)
{
    /// <summary>From a coordinator to a member that is about to become a voter; otherwise null.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ReachabilityCheck? Check { get; init; }
}
