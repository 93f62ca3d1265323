using System.Text.Json.Serialization;
using Failover.Serialization;

namespace Failover.Elections;

/// <summary>A member's registration for an election, which is created if it is new. A higher priority is preferred.</summary>
internal sealed record Registration(
    string Election, int Priority, [property: JsonConverter(typeof(PolicyConverter))] PromotionPolicy Policy)
{
    /// <summary>
    /// How long membership must be stable before the coordinator balances the election, or null if it must not. Not part of the state.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? BalanceDelayMs { get; init; }

    /// <summary>How long the member may take to release, or null if every handover waits that long. Not part of the state.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? StopTimeoutMs { get; init; }

    /// <summary>Whether the key was joined as part of a list, which other members are probably about to join. Not in the log.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    [JsonPropertyName("isDeclared")]
    public bool IsFromKeyList { get; init; }
}
