namespace Failover.Shared;

/// <summary>
/// The syntax of cluster, member, election and policy names. It is restricted because they appear in paths, keys and metrics.
/// </summary>
internal static class NameSyntax
{
    public const int MaxLength = 100;

    /// <summary>
    /// Separates the group from the key in an election's name. No other name contains it, so the two kinds never collide.
    /// </summary>
    public const char GroupSeparator = '~';

    public static bool IsValid(string name) =>
        name.Length is > 0 and <= MaxLength
        && name.All(character => char.IsAsciiLetterOrDigit(character) || character is '-' or '_' or '.')
        && name.Trim('.').Length > 0;

    /// <summary>Whether the name can refer to an election, which may belong to a group.</summary>
    public static bool IsValidElection(string name) => name.Length <= MaxLength && name.Split(GroupSeparator, 2).All(IsValid);

    /// <summary>Names all elections of a group, in messages and in the status. The CLI accepts it as a pattern.</summary>
    public static string AllOf(string group) => $"{group}{GroupSeparator}*";

    /// <summary>Returns the group in an election's name, or null if the election belongs to none.</summary>
    public static string? GroupOf(string election)
    {
        var end = election.IndexOf(GroupSeparator, StringComparison.Ordinal);
        return end > 0 ? election[..end] : null;
    }
}
