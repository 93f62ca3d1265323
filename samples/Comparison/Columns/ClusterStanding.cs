using System.Text.Json;

namespace Comparison.Columns;

/// <summary>
/// The state of a healthy cluster, in which all members have a session and agree on the leader and the coordinator. The coordinator prefers
/// another member as leader, but a cluster in which one member has both roles is still healthy.
/// </summary>
internal sealed record ClusterStanding(string Leader, long Term, string Coordinator)
{
    /// <summary>Combines the members' responses to <c>/failover/status</c>. Returns null if the cluster is not healthy.</summary>
    public static ClusterStanding? Of(IReadOnlyCollection<JsonElement> answers, int members) =>
        answers.Count == members && answers.Select(Of).Distinct().ToArray() is [{ } agreed] ? agreed : null;

    /// <summary>Describes why a cluster is not healthy, or returns an empty string if it is.</summary>
    /// <param name="answers">The members' responses to <c>/failover/status</c>.</param>
    /// <param name="members">The number of members.</param>
    public static string Lacks(IReadOnlyCollection<JsonElement> answers, int members)
    {
        if (answers.Count < members)
        {
            return $"{answers.Count} of {members} members respond";
        }

        var sessions = answers.Count(answer => answer.GetProperty("hasSession").GetBoolean());
        var standings = answers.Select(Of).ToArray();
        return sessions < members ? $"{sessions} of {members} members have joined"
            : standings.Contains(null) ? "no leader has been elected yet"
            : standings.Distinct().Count() > 1 ? "the members do not agree on the leader and the coordinator yet"
            : "";
    }

    private static ClusterStanding? Of(JsonElement answer) =>
        answer.GetProperty("hasSession").GetBoolean()
        && answer.TryGetProperty("coordinator", out var coordinator) && coordinator.GetString() is { } coordinates
        && answer.GetProperty("elections").EnumerateArray().FirstOrDefault() is { ValueKind: JsonValueKind.Object } election
        && election.TryGetProperty("leader", out var leader) && leader.ValueKind == JsonValueKind.Object
            ? new ClusterStanding(leader.GetProperty("member").GetString()!, election.GetProperty("term").GetInt64(), coordinates)
            : null;
}
