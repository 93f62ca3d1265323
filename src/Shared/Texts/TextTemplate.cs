using System.Globalization;

namespace Failover.Shared;

/// <summary>Rewords a text that matches a pattern as a whole.</summary>
/// <param name="Pattern">
/// Literal text with wildcards, which must not be adjacent: <c>@</c> is a name or a number, <c>*</c> is any text, which is kept unchanged,
/// and <c>~</c> is another recorded text, which is also reworded.
/// </param>
/// <param name="Format">A composite format string whose arguments are the wildcards' values.</param>
internal readonly record struct TextTemplate(string Pattern, string Format)
{
    /// <summary>Returns the reworded text, or null if the text does not match.</summary>
    public string? Apply(string text, Func<string, string> rewordNested)
    {
        List<(char Wildcard, string Value)>? values = null;
        ReadOnlySpan<char> pattern = Pattern, rest = text;
        for (var literal = TakeLiteral(ref pattern); rest.StartsWith(literal);)
        {
            rest = rest[literal.Length..];
            if (pattern.IsEmpty)
            {
                return rest.IsEmpty ? Fill(values ?? [], rewordNested) : null;
            }

            var wildcard = pattern[0];
            pattern = pattern[1..];
            literal = TakeLiteral(ref pattern);
            var length = pattern.IsEmpty ? rest.Length - literal.Length : rest.IndexOf(literal);
            if (length <= 0 || (wildcard == '@' && rest[..length].Contains(' ')))
            {
                return null;
            }

            (values ??= []).Add((wildcard, rest[..length].ToString()));
            rest = rest[length..];
        }

        return null;
    }

    private string Fill(List<(char Wildcard, string Value)> values, Func<string, string> rewordNested)
    {
        object[] arguments = [.. values.Select(found => found.Wildcard == '~' ? rewordNested(found.Value) : found.Value)];
        return string.Format(CultureInfo.InvariantCulture, Format, arguments);
    }

    private static ReadOnlySpan<char> TakeLiteral(scoped ref ReadOnlySpan<char> pattern)
    {
        var end = pattern.IndexOfAny('@', '*', '~');
        var literal = end < 0 ? pattern : pattern[..end];
        pattern = pattern[literal.Length..];
        return literal;
    }
}
