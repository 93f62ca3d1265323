using Failover.Configuration;

namespace Failover.Cli.Formatting;

/// <summary>Suggests corrections for mistyped names.</summary>
internal static class Spelling
{
    /// <summary>Returns the only case-insensitive match, or null if there is none or more than one.</summary>
    public static string? MatchIgnoringCase(string typed, IEnumerable<string> words) =>
        words.Where(word => string.Equals(word, typed, StringComparison.OrdinalIgnoreCase)).Take(2).ToArray() is [var only] ? only : null;

    /// <summary>Returns the closest word within a small edit distance, or null.</summary>
    public static string? FindClosest(string typed, IEnumerable<string> words)
    {
        var max = Math.Max(1, typed.Length / 3);
        return words
            .Select(word => (Word: word, Distance: EditDistance.Between(typed, word)))
            .Where(found => found.Distance <= max && found.Distance < found.Word.Length)
            .OrderBy(found => found.Distance)
            .ThenBy(found => found.Word, StringComparer.Ordinal)
            .Select(found => found.Word)
            .FirstOrDefault();
    }

    /// <summary>Suggests the closest name, or lists the known names.</summary>
    public static string Suggest(string typed, IReadOnlyCollection<string> names, string kind)
    {
        if (FindClosest(typed, names) is { } match)
        {
            return $"Did you mean {match}?";
        }

        if (names.Count == 0)
        {
            return $"There is no {kind} yet.";
        }

        return $"The known {(names.Count == 1 ? "name is" : "names are")} {Words.List(names, max: 10)}.";
    }
}
