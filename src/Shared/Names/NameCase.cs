namespace Failover.Shared;

/// <summary>Reports names that differ only in case. The coordinator rejects new ones, but a stored state may contain them.</summary>
internal static class NameCase
{
    /// <summary>Returns a warning if the names of any elections or partition sets differ only in case, and otherwise null.</summary>
    public static string? DescribePairs(IEnumerable<ElectionStatus> elections) =>
        DescribePairs(elections.Select(election => election.Name).Union(elections.Select(item => item.Partition?.Set).OfType<string>()));

    /// <summary>Returns a warning if any of the distinct names differ only in case, and otherwise null.</summary>
    public static string? DescribePairs(IEnumerable<string> names)
    {
        Dictionary<string, string> seen = new(StringComparer.OrdinalIgnoreCase);
        string[] repeated = [.. names.Where(name => !seen.TryAdd(name, name))];
        if (repeated.Min(StringComparer.OrdinalIgnoreCase) is not { } example)
        {
            return null;
        }

        var pair = string.Join(" and ", new[] { seen[example], example }.Order(StringComparer.Ordinal));
        var others = repeated.Length == 1 ? "" : $" (and {CountText.Of(repeated.Length - 1, "other pair")})";
        return $"The names {pair}{others} differ only in case, but have separate leaders. " +
            "Use one spelling on all members, then remove the other with 'failover remove-election'.";
    }
}
