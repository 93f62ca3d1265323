using System.Runtime.InteropServices;

namespace Failover.Cli.Formatting;

/// <summary>Quotes arguments so that a printed command line is safe to paste into a POSIX shell or, on Windows, PowerShell.</summary>
internal static class ShellWords
{
    /// <summary>PowerShell also treats the typographic single quotes as quotes.</summary>
    private const string PowerShellQuotes = "'\u2018\u2019\u201a\u201b";

    public static string Join(IEnumerable<string> words) => string.Join(' ', words.Select(Quote));

    public static string Quote(string word) => QuoteFor(OperatingSystem.IsWindows() ? OSPlatform.Windows : OSPlatform.Linux, word);

    public static string QuoteFor(OSPlatform platform, string word)
    {
        var isWindows = platform == OSPlatform.Windows;
        var plain = isWindows ? @"-_./:%+=\" : "-_./:@%+=,";
        if (IsOption(word) || (word is [not '-', ..] && word.All(c => char.IsAsciiLetterOrDigit(c) || plain.Contains(c))))
        {
            return word;
        }

        return isWindows
            ? $"'{string.Concat(word.Select(c => new string(c, PowerShellQuotes.Contains(c) ? 2 : 1)))}'"
            : $"'{word.Replace("'", "'\\''", StringComparison.Ordinal)}'";
    }

    private static bool IsOption(string word) =>
        word.StartsWith("--", StringComparison.Ordinal) && word[2..].All(c => char.IsAsciiLetterLower(c) || c == '-');
}
