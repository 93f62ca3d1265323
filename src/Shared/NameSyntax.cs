namespace Failover.Shared;

/// <summary>
/// The syntax of cluster, member, election and policy names. It is restricted because they appear in paths, keys and metrics.
/// </summary>
internal static class NameSyntax
{
    public const int MaxLength = 100;

    public static bool IsValid(string name) =>
        name.Length is > 0 and <= MaxLength
        && name.All(character => char.IsAsciiLetterOrDigit(character) || character is '-' or '_' or '.')
        && name.Trim('.').Length > 0;
}
