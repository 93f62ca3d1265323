using System.Text.Json;

namespace Failover.Chaos.Faults;

/// <summary>Reads storage epochs directly from the files of a data directory, without using the library.</summary>
internal static class StoredEpochs
{
    /// <summary>Returns the epoch of the directory's own member.</summary>
    public static long Own(string directory) => Read(directory, "member", root => root.GetProperty("Marks").EnumerateArray().Last());

    /// <summary>Returns the epoch recorded for a peer, or 0 if it is missing or was damaged by an earlier fault.</summary>
    public static long Of(string member, string directory)
    {
        try
        {
            return Read(directory, "peers", root => root.TryGetProperty(member, out var epoch) ? epoch : null);
        }
        catch (JsonException)
        {
            return 0;
        }
    }

    private static long Read(string directory, string file, Func<JsonElement, JsonElement?> find)
    {
        var path = Path.Combine(directory, file);
        if (!File.Exists(path))
        {
            return 0;
        }

        using var content = JsonDocument.Parse(File.ReadLines(path).FirstOrDefault(""));
        return find(content.RootElement) is { } epoch ? epoch.GetProperty("Number").GetInt64() : 0;
    }
}
