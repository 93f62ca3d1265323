using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using System.Text.Unicode;

namespace Failover.Shared;

/// <summary>Recovers the key from the stored name of a group's election, and presents that name to people.</summary>
internal static partial class ElectionNames
{
    private const string HashPrefix = "__";
    private const int HashLength = 64;
    private const int ShownHashLength = 12;
    private const int MaxGroupsListed = 5;

    /// <summary>Compares names as a user means them: case is ignored before the <c>~</c>, but never in a key.</summary>
    public static IEqualityComparer<string> Comparer { get; } = EqualityComparer<string>.Create(
        (left, right) => string.Equals(left, right, StringComparison.OrdinalIgnoreCase) && KeyPart(left).SequenceEqual(KeyPart(right)),
        name => HashCode.Combine(StringComparer.OrdinalIgnoreCase.GetHashCode(name), string.GetHashCode(KeyPart(name))));

    /// <summary>Returns the key of a group's election, or null if the key is hashed or the name is not the stored name of a key.</summary>
    public static string? KeyOf(string election)
    {
        if (NameSyntax.GroupOf(election) is null || !NameSyntax.IsValidElection(election))
        {
            return null;
        }

        var encoded = KeyPart(election);
        Span<byte> bytes = stackalloc byte[NameSyntax.MaxLength];
        var count = 0;
        while (!encoded.IsEmpty)
        {
            if (IsUnescaped(encoded[0]))
            {
                bytes[count++] = (byte)encoded[0];
                encoded = encoded[1..];
            }
            else if (TryReadEscape(encoded, out var value))
            {
                bytes[count++] = value;
                encoded = encoded[3..];
            }
            else
            {
                return null;
            }
        }

        return Utf8.IsValid(bytes[..count]) ? Encoding.UTF8.GetString(bytes[..count]) : null;
    }

    /// <summary>
    /// Returns an election's name for people: <c>tenant~acme</c> if the key is stored as it is, <c>tenant["Acme"]</c> for any other key,
    /// and <c>tenant[#cdb4ee2aea69]</c> for a hashed one. Other names are unchanged. A printed command must use the stored name instead.
    /// </summary>
    /// <remarks>
    /// A key can look like a pattern, or like the stored name of another key. No stored name contains a bracket, so the text matches no
    /// election if it is pasted into a command, even after a shell has removed the quotes.
    /// </remarks>
    public static string Display(string election)
    {
        var encoded = KeyPart(election);
        if (!encoded.Contains('_') || NameSyntax.GroupOf(election) is not { } group)
        {
            return election;
        }

        if (KeyOf(election) is { } key)
        {
            return $"{group}[\"{Escape(key)}\"]";
        }

        var isHashed = encoded.Length == HashPrefix.Length + HashLength && encoded.StartsWith(HashPrefix, StringComparison.Ordinal);
        return isHashed ? $"{group}[#{encoded.Slice(HashPrefix.Length, ShownHashLength)}]" : election;
    }

    /// <summary>Applies <see cref="Display"/> to the names in a message, except those that are quoted or part of a command.</summary>
    public static string DisplayIn(string message) => message.Contains(NameSyntax.GroupSeparator, StringComparison.Ordinal)
        ? NameOrCommand().Replace(message, match => match.Groups["name"].Success ? Display(match.Value) : match.Value)
        : message;

    /// <summary>Names the probable cause of an unknown name, as a clause without final punctuation; null if none is apparent.</summary>
    public static string? Hint(string typed, IEnumerable<string> elections)
    {
        string[] names = [.. elections];
        string[] grouped = [.. names.Where(election => election.Contains(NameSyntax.GroupSeparator, StringComparison.Ordinal))];
        if (FindByKey(typed, grouped) is { } meant)
        {
            return KeyHint(meant);
        }

        var example = grouped.FirstOrDefault(name => typed.Equals(NameSyntax.GroupOf(name), StringComparison.OrdinalIgnoreCase));
        if (example is not null)
        {
            return $"'{typed}' is an election group, so specify one of its elections, such as '{example}'";
        }

        string[] groups = [.. grouped.Select(NameSyntax.GroupOf).OfType<string>().Distinct()];
        if (NameSyntax.GroupOf(typed) is not { } group
            || !NameSyntax.IsValid(group)
            || groups.Contains(group, StringComparer.OrdinalIgnoreCase))
        {
            return null;
        }

        if (names.Intersect([group, $"{group}.0"], StringComparer.OrdinalIgnoreCase).Any())
        {
            return $"'{group}' is an election or a partition set, not an election group, so it has no keys";
        }

        var others = groups.Length == 0 ? "" : $" (known groups: {string.Join(", ", groups.Take(MaxGroupsListed))})";
        return $"the group '{group}' is misspelt, or no member has joined any of its keys{others}";
    }

    /// <summary>
    /// Finds the election that an unknown name probably means: the name is a key, <c>GROUP~KEY</c>, or a copy of <see cref="Display"/>.
    /// The result is only for a hint, because a command must never act on a guess.
    /// </summary>
    public static string? FindByKey(string typed, IEnumerable<string> elections)
    {
        var isDisplay = typed.EndsWith(']');
        Dictionary<string, string?[]> meanings = new(StringComparer.Ordinal);
        foreach (var election in elections)
        {
            if (election == typed || NameSyntax.GroupOf(election) is not { } group)
            {
                continue;
            }

            if (!meanings.TryGetValue(group, out var names))
            {
                var hasGroup = string.Equals(NameSyntax.GroupOf(typed), group, StringComparison.OrdinalIgnoreCase);
                names = meanings[group] = [NameOf(group, typed), hasGroup ? ReadAsKey(typed) : null];
            }

            if (names.Contains(election) || (isDisplay && WithoutQuotes(Display(election)) == WithoutQuotes(typed)))
            {
                return election;
            }
        }

        return null;
    }

    /// <summary>Explains the result of <see cref="FindByKey"/>, as a clause without final punctuation.</summary>
    public static string KeyHint(string election) => $"the election of that key has the name '{election}'";

    /// <summary>Returns the stored name of a key, or null if the group's name or the key is invalid.</summary>
    public static string? NameOf(string group, string key)
    {
        try
        {
            return new ElectionKey(group, key).Election;
        }
        catch (ArgumentException)
        {
            return null;
        }
    }

    /// <summary>Returns the stored name if the text after the <c>~</c> is read as a key, or null if it cannot be one.</summary>
    public static string? ReadAsKey(string typed) =>
        NameSyntax.GroupOf(typed) is { } group ? NameOf(group, KeyPart(typed).ToString()) : null;

    /// <summary>Also matches commands and displayed keys, so that they are skipped. A dot that ends a sentence is not in a name.</summary>
    [GeneratedRegex(
        """
        (?<![\w.~-]) failover [ ] [^;']*
        | \[" [^"]* "\]
        | (?<![\w.~'-]) (?<name> (?> [a-z0-9._-]+ ~ [a-z0-9._-]* [a-z0-9-] (\.+ (?= [,:;)] | [ ][a-z(]))? )) (?![\w*?])
        """,
        RegexOptions.ExplicitCapture | RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex NameOrCommand();

    private static ReadOnlySpan<char> KeyPart(ReadOnlySpan<char> name)
    {
        var separator = name.IndexOf(NameSyntax.GroupSeparator);
        return separator < 0 ? [] : name[(separator + 1)..];
    }

    private static bool IsUnescaped(char c) => c is (>= 'a' and <= 'z') or (>= '0' and <= '9') or '-' or '.';

    /// <summary>Accepts only what <see cref="ElectionKey"/> writes, so that two names never have the same key.</summary>
    private static bool TryReadEscape(ReadOnlySpan<char> text, out byte value)
    {
        value = 0;
        return text is ['_', var high, var low, ..]
            && char.IsAsciiHexDigitLower(high)
            && char.IsAsciiHexDigitLower(low)
            && byte.TryParse(text[1..3], NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out value)
            && !IsUnescaped((char)value);
    }

    private static string Escape(string key)
    {
        var text = new StringBuilder(key.Length);
        foreach (var rune in key.EnumerateRunes())
        {
            if (rune.Value == '\\')
            {
                text.Append(@"\\");
            }
            else if (IsMisleading(rune))
            {
                text.Append(CultureInfo.InvariantCulture, $"\\u{{{rune.Value:x2}}}");
            }
            else
            {
                text.Append(rune);
            }
        }

        return SafeText.Of(text.ToString());
    }

    /// <summary>Whether a character looks like a space, or ends the quotes or starts a substitution if it is pasted into a shell.</summary>
    private static bool IsMisleading(Rune rune) =>
        rune.Value is '"' or '\'' or '`' or '$' or '!' or (>= '\u2018' and <= '\u201e') || (rune.Value != ' ' && Rune.IsWhiteSpace(rune));

    private static string WithoutQuotes(string text) => text.Replace("\"", "", StringComparison.Ordinal);
}
