namespace Failover.Configuration;

/// <summary>Lists names in a message, which must stay short with thousands of elections.</summary>
internal static class NameList
{
    public static string Of(IReadOnlyCollection<string> names, int maxListed = 3) =>
        string.Join(", ", names.Take(maxListed)) + (names.Count > maxListed ? $" and {names.Count - maxListed} more" : "");
}
