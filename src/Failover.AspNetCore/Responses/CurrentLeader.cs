using System.Text.Json.Serialization;

namespace Failover.AspNetCore.Responses;

/// <summary>The response of the leader endpoint: the properties of <see cref="LeaderInfo"/>, and the leader's term.</summary>
internal sealed record CurrentLeader(
    string Member,
    long Incarnation,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.Never)] string? Address,
    IReadOnlyDictionary<string, string> Labels,
    long Term)
{
    public static CurrentLeader? Of(LeaderInfo? leader, long term) =>
        leader is null ? null : new(leader.Member, leader.Incarnation, leader.Address, leader.Labels, term);
}
