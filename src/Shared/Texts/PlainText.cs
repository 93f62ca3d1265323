using System.Globalization;
using System.Text.RegularExpressions;

namespace Failover.Shared;

/// <summary>
/// Validates and sanitizes text for the audit trail: a single line without control or bidirectional formatting characters. Compiled into
/// each project that accepts such text.
/// </summary>
internal static partial class PlainText
{
    private const int MaxMasked = 200;

    /// <summary>
    /// Converts pasted text to a single line: each tab or line break, with the white space around it, becomes one space. Text without tabs
    /// or line breaks is returned unchanged.
    /// </summary>
    public static string OneLine(string text) => text.Any(IsBreak)
        ? WhiteSpace().Replace(text, spaces => spaces.Value.Any(IsBreak) ? " " : spaces.Value).Trim()
        : text;

    /// <summary>Whether the text is free of line breaks, control characters and bidirectional formatting characters.</summary>
    public static bool IsPlain(string text) => text.All(IsPlain);

    /// <summary>Whether a character is allowed in plain text.</summary>
    public static bool IsPlain(char c) => !char.IsControl(c)
        && char.GetUnicodeCategory(c) is not (UnicodeCategory.LineSeparator or UnicodeCategory.ParagraphSeparator)
        && c is not ((>= '\u202a' and <= '\u202e') or (>= '\u2066' and <= '\u2069'));

    /// <summary>Truncates untrusted text for use in a message, and replaces each disallowed character with a question mark.</summary>
    public static string Masked(string text) =>
        string.Concat(text.Take(MaxMasked).Select(c => IsPlain(c) ? c : '?')) + (text.Length > MaxMasked ? "…" : "");

    /// <summary>Whether the text consists only of visible ASCII characters, as keys and header values must.</summary>
    public static bool IsVisibleAscii(string text) => text.All(c => c is > ' ' and <= '~');

    private static bool IsBreak(char c) => c is (>= '\t' and <= '\r') or '\u0085' or '\u2028' or '\u2029';

    [GeneratedRegex(@"\s+", RegexOptions.CultureInvariant)]
    private static partial Regex WhiteSpace();

    /// <summary>Truncates the text to a maximum length, including the ellipsis.</summary>
    public static string Shorten(string text, int maxLength)
    {
        if (text.Length <= maxLength)
        {
            return text;
        }

        // Do not split a surrogate pair: an unpaired surrogate cannot be encoded.
        var kept = char.IsHighSurrogate(text[maxLength - 2]) ? maxLength - 2 : maxLength - 1;
        return $"{text[..kept]}…";
    }
}
