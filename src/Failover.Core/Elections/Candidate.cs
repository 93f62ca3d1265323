using System.Text.Json.Serialization;
using Failover.Serialization;

namespace Failover.Elections;

/// <summary>A member registered for an election. It may currently be ineligible; see <see cref="Promotion.Ranking"/>.</summary>
/// <param name="Member">The member's name.</param>
/// <param name="Priority">Higher is preferred.</param>
/// <param name="Process">The process that registered. A restarted member may have different settings, so it must register again.</param>
internal sealed record Candidate(string Member, int Priority, Guid Process)
{
    /// <summary>The policy in that process's settings, or null if an earlier release wrote the state.</summary>
    [JsonConverter(typeof(PolicyConverter))]
    public PromotionPolicy? Policy { get; init; }
}
