using System.Text.Json;

namespace Comparison.Columns;

/// <summary>
/// The state of a healthy cluster, in which all members have a session and agree on the leader and the coordinator. The coordinator prefers
/// another member as leader, but a cluster in which one member has both roles is still healthy.
/// </summary>
internal sealed record HealthyState(string Leader, long Term, string Coordinator)
{
    /// <summary>Combines the members' responses to <c>/failover/status</c>. Returns null if the cluster is not healthy.</summary>
    public static HealthyState? Of(IReadOnlyCollection<JsonElement> responses, int members) =>
        responses.Count == members && responses.Select(Of).Distinct().ToArray() is [{ } agreed] ? agreed : null;

    /// <summary>Describes why a cluster is not healthy, or returns an empty string if it is.</summary>
    public static string DescribeProblem(IReadOnlyCollection<JsonElement> responses, int members)
    {
        if (responses.Count < members)
        {
            return $"{responses.Count} of {members} members respond";
        }

        var sessions = responses.Count(response => response.GetProperty("hasSession").GetBoolean());
        if (sessions < members)
        {
            return $"{sessions} of {members} members have joined";
        }

        var states = responses.Select(Of).Distinct().ToArray();
        if (states.Contains(null))
        {
            return "no leader has been elected yet";
        }

        return states.Length > 1 ? "the members do not agree on the leader and the coordinator yet" : "";
    }

    private static HealthyState? Of(JsonElement response) =>
        response.GetProperty("hasSession").GetBoolean()
        && response.TryGetProperty("coordinator", out var coordinator) && coordinator.GetString() is { } name
        && response.GetProperty("elections").EnumerateArray().FirstOrDefault() is { ValueKind: JsonValueKind.Object } election
        && election.TryGetProperty("leader", out var leader) && leader.ValueKind == JsonValueKind.Object
            ? new HealthyState(leader.GetProperty("member").GetString()!, election.GetProperty("term").GetInt64(), name)
            : null;
}
