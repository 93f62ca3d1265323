using System.Globalization;
using System.Text;

namespace Failover.Shared;

/// <summary>
/// Sanitizes untrusted text, such as names and reasons, for a terminal or a log. Control characters, escape sequences, bidirectional
/// overrides and line breaks are shown as code points.
/// </summary>
internal static class SafeText
{
    /// <summary>The length at which text is truncated. A reason has at most 1,024 characters.</summary>
    private const int MaxLength = 2_000;

    public static string Of(string? text)
    {
        if (string.IsNullOrEmpty(text))
        {
            return "";
        }

        var safe = new StringBuilder(text.Length);
        var count = 0;
        foreach (var rune in text.EnumerateRunes())
        {
            if (count++ == MaxLength)
            {
                return safe.Append('…').ToString();
            }

            if (IsVisible(rune))
            {
                safe.Append(rune);
            }
            else
            {
                safe.Append(CultureInfo.InvariantCulture, $"\\u{{{rune.Value:x2}}}");
            }
        }

        return safe.ToString();
    }

    private static bool IsVisible(Rune rune) => Rune.GetUnicodeCategory(rune) is not (
        UnicodeCategory.Control or UnicodeCategory.Format or UnicodeCategory.LineSeparator or UnicodeCategory.ParagraphSeparator
        or UnicodeCategory.Surrogate or UnicodeCategory.PrivateUse or UnicodeCategory.OtherNotAssigned);
}
