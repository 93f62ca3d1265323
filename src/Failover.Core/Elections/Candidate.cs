using System.Text.Json.Serialization;
using Failover.Serialization;

namespace Failover.Elections;

/// <summary>
/// A process that is registered for an election, but may be ineligible. A restarted member may have different settings, so it must register
/// again.
/// </summary>
internal sealed record Candidate(string Member, int Priority, Guid Process)
{
    /// <summary>The policy in that process's settings, or null if an earlier release wrote the state.</summary>
    [JsonConverter(typeof(PolicyConverter))]
    public PromotionPolicy? Policy { get; init; }
}
