using System.Runtime.InteropServices;

namespace Failover.Cli.Formatting;

/// <summary>Quotes arguments so that a printed command line is safe to paste into a POSIX shell or, on Windows, PowerShell.</summary>
internal static class ShellWords
{
    /// <summary>PowerShell also treats the typographic single quotes as quotes.</summary>
    private const string PowerShellQuotes = "'\u2018\u2019\u201a\u201b";

    public static string Join(IEnumerable<string> words) => string.Join(' ', words.Select(Quote));

    public static string Quote(string word) => QuoteFor(OperatingSystem.IsWindows() ? OSPlatform.Windows : OSPlatform.Linux, word);

    /// <summary>
    /// Returns the arguments that select an election by its group and key, such as <c>tenant --key Acme</c>. Returns null if the stored
    /// name is just as readable, or if the key would not survive being copied from a terminal and parsed.
    /// </summary>
    public static string? KeyArguments(string election, string keyOption)
    {
        var group = NameSyntax.GroupOf(election);
        return ElectionNames.KeyOf(election) is [not ('-' or '@'), ..] key && ElectionNames.Display(election) == $"{group}[\"{key}\"]"
            ? $"{Quote(group!)} {keyOption} {Quote(key)}"
            : null;
    }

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
