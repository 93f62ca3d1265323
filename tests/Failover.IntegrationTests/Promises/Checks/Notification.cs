using System.Text.Json;

namespace Failover.IntegrationTests.Promises.Checks;

/// <summary>A request body that the webhook received.</summary>
internal sealed record Notification(DateTimeOffset At, string Id, string Event)
{
    public string Text { get; init; } = "";

    /// <summary>The election, partition set or group that it is about, or null.</summary>
    public string? Election { get; init; }

    /// <summary>The elections that it names.</summary>
    public IReadOnlyList<string> Elections { get; init; } = [];

    /// <summary>Whether it covers more elections than it lists.</summary>
    public bool IsTruncated { get; init; }

    /// <summary>The <see cref="Problem.Event"/> of the problems that justify it.</summary>
    public string ProblemEvent =>
        Event == "service-failing" && Id.Contains("/leader-losses-", StringComparison.Ordinal) ? Problem.LeaderLosses : Event;

    /// <summary>The sender.</summary>
    public string Member { get; init; } = "";

    public string? Voter { get; init; }

    /// <summary>What it reports a problem of: elections or workloads, a voter, or else its sender.</summary>
    public IReadOnlyList<string> Subjects => Elections.Count > 0 ? Elections : [Voter ?? Member];

    /// <summary>The ids of the notifications that it resolves.</summary>
    public IReadOnlyList<string> Ends { get; init; } = [];

    /// <summary>Whether an id belongs to the second incident of a partition set or group.</summary>
    public static bool IsAboutMostOfSet(string id) => id.Contains("-mostly-failing-", StringComparison.Ordinal);

    public static Notification Parse(JsonElement body, DateTimeOffset at) =>
        new(at, body.GetProperty("id").GetString()!, body.GetProperty("event").GetString()!)
        {
            Text = ReadAll(body, "text").FirstOrDefault(""),
            Election = ReadAll(body, "election").FirstOrDefault(),
            Elections = ReadAll(body, body.TryGetProperty("elections", out _) ? "elections" : "election"),
            IsTruncated = body.TryGetProperty("count", out var count) && count.GetInt32() > ReadAll(body, "elections").Length,
            Member = body.GetProperty("member").GetString()!,
            Voter = ReadAll(body, "voter").FirstOrDefault(),
            Ends = ReadAll(body, "ends"),
        };

    /// <summary>Whether it lists the election, or may have omitted it from the end of its sorted list.</summary>
    public bool Covers(string election) => Elections.Contains(election)
        || (IsTruncated && Workload.Of(election) == Workload.Of(Elections[^1]) && string.CompareOrdinal(election, Elections[^1]) > 0);

    private static string[] ReadAll(JsonElement body, string property)
    {
        if (!body.TryGetProperty(property, out var value) || value.ValueKind == JsonValueKind.Null)
        {
            return [];
        }

        return value.ValueKind == JsonValueKind.Array
            ? [.. value.EnumerateArray().Select(item => item.GetString()!)]
            : [value.GetString()!];
    }
}
