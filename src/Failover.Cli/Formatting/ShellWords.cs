namespace Failover.Cli.Formatting;

/// <summary>Quotes arguments so that a printed command line is safe to paste into a shell.</summary>
internal static class ShellWords
{
    public static string Join(IEnumerable<string> words) => string.Join(' ', words.Select(Quote));

    public static string Quote(string word) => word.Length > 0 && word.All(IsPlain) && word[0] != '-' || IsOption(word)
        ? word
        : $"'{word.Replace("'", "'\\''", StringComparison.Ordinal)}'";

    private static bool IsPlain(char c) =>
        char.IsAsciiLetterOrDigit(c) || "-_./:@%+=,".Contains(c, StringComparison.Ordinal);

    private static bool IsOption(string word) =>
        word.StartsWith("--", StringComparison.Ordinal) && word[2..].All(c => char.IsAsciiLetterLower(c) || c == '-');
}
