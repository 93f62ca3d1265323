using System.Text.Json.Serialization;
using Failover.Serialization;

namespace Failover.Elections;

/// <summary>A member's registration for an election.</summary>
/// <param name="Election">The name of the election, which is created if it is new.</param>
/// <param name="Priority">Higher is preferred.</param>
/// <param name="Policy">The policy in the member's settings; see <see cref="ConfiguredPolicy"/>.</param>
internal sealed record Registration(string Election, int Priority, [property: JsonConverter(typeof(PolicyConverter))] PromotionPolicy Policy)
{
    /// <summary>
    /// How long membership must be stable before the coordinator balances the election, or null if it must not. Not part of the state.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? BalanceDelayMs { get; init; }
}
