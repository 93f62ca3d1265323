namespace Failover.Configuration;

/// <summary>Recognizes misspelt names of elections and groups.</summary>
internal static class Typos
{
    private const int MaxDistance = 2;

    /// <summary>Returns the known name that was probably meant, or null.</summary>
    public static string? FindIntended(string name, IEnumerable<string> known) => known.FirstOrDefault(other => IsTypo(name, other));

    // Numbered names such as shard1 and shard2 are similar on purpose.
    private static bool IsTypo(string name, string known) =>
        Math.Abs(name.Length - known.Length) <= MaxDistance
        && EditDistance.Between(name, known) <= Math.Min(MaxDistance, known.Length / 3)
        && WithoutDigits(name) != WithoutDigits(known);

    private static string WithoutDigits(string name) => string.Concat(name.Where(c => !char.IsAsciiDigit(c)));
}
