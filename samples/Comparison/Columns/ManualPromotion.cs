using System.Text.Json;

namespace Comparison.Columns;

/// <summary>Detects a vacancy in which all candidates were rejected and the cluster recommends a manual promotion.</summary>
internal static class ManualPromotion
{
    /// <summary>
    /// Returns the members that can be promoted, or null if there is no such vacancy. A member that has just returned is excluded, because
    /// it cannot lead until it reaches the coordinator, which then proposes it automatically.
    /// </summary>
    public static IReadOnlyList<string>? FindCandidates(JsonElement status)
    {
        if (status.GetProperty("elections").EnumerateArray().FirstOrDefault() is not { ValueKind: JsonValueKind.Object } election
            || !election.TryGetProperty("nextStep", out var step)
            || step.GetString()?.StartsWith("promote ", StringComparison.Ordinal) != true)
        {
            return null;
        }

        var connected = status.GetProperty("members").EnumerateArray().Select(SessionOf).OfType<(string, long)>().ToHashSet();
        return
        [
            .. election.GetProperty("passedOver").EnumerateArray()
                .Select(SessionOf)
                .OfType<(string Member, long)>()
                .Where(session => connected.Contains(session))
                .Select(session => session.Member)
                .Order(StringComparer.Ordinal),
        ];
    }

    private static (string Member, long Incarnation)? SessionOf(JsonElement owner) =>
        owner.TryGetProperty("session", out var session) && session.ValueKind == JsonValueKind.Object
            ? (session.GetProperty("member").GetString()!, session.GetProperty("incarnation").GetInt64())
            : null;
}
