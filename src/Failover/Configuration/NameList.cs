namespace Failover.Configuration;

/// <summary>Lists names in a message, which must stay short with thousands of elections.</summary>
internal static class NameList
{
    private const int MaxListed = 3;

    public static string Of(IReadOnlyCollection<string> names) =>
        string.Join(", ", names.Take(MaxListed)) + (names.Count > MaxListed ? $" and {names.Count - MaxListed} more" : "");
}
