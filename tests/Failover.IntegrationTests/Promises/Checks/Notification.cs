using System.Text.Json;

namespace Failover.IntegrationTests.Promises.Checks;

/// <summary>A request body that the webhook received.</summary>
internal sealed record Notification(DateTimeOffset At, string Id, string Event)
{
    /// <summary>The elections that it names.</summary>
    public IReadOnlyList<string> Elections { get; init; } = [];

    /// <summary>The ids of the notifications that it resolves.</summary>
    public IReadOnlyList<string> Ends { get; init; } = [];

    public static Notification Parse(JsonElement body, DateTimeOffset at) =>
        new(at, body.GetProperty("id").GetString()!, body.GetProperty("event").GetString()!)
        {
            Elections = ReadAll(body, body.TryGetProperty("elections", out _) ? "elections" : "election"),
            Ends = ReadAll(body, "ends"),
        };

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
