using System.Text.RegularExpressions;
using Failover.Shared;

namespace Failover.Diagnostics;

/// <summary>Masks the usual forms of credentials in an application's text.</summary>
/// <remarks>
/// The text can be huge, so every pattern must take linear time. A lookbehind that skips spaces is therefore never tried at a space, and a
/// JSON value without an end matches instead of failing.
/// </remarks>
internal static partial class SecretMask
{
    private const string Hidden = "(hidden)";

    private const RegexOptions Options = RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.IgnorePatternWhitespace;

    /// <summary>How a secret's name ends. Only some keys are secret, and an operator needs the others, such as a partition key.</summary>
    private const string SecretName =
        "(?:password|pwd|secret|token|sig|signature|(?:access|account|api|private|secret|subscription)[-_ ]?key|[?&]key)";

    /// <summary>A value in a connection string or a query, up to the next semicolon outside quotes.</summary>
    private const string AssignedValue = """(?>"[^"]*"|'[^']*'|[^;"']+|["'])+""";

    /// <summary>A quote of JSON, which is escaped if that JSON is itself in a JSON string.</summary>
    private const string Quote = """(?:["']|\\"|\\u0022)""";

    /// <summary>Where <see cref="ErrorText"/> has shortened a message that another follows. A value does not continue past it.</summary>
    private const string Cut = "…;";

    private const string JsonString = $$"""(?<quote>{{Quote}}) (?>(?:\\{3}"|(?!\k<quote>|{{Cut}})\\?.)*) \k<quote>?""";

    /// <summary>A string, a number, or an array or an object up to its first closing bracket.</summary>
    private const string JsonValue = $$"""(?:{{JsonString}} | -?[0-9][\w.+-]* | [\[{] (?>(?:{{JsonString}}|(?!{{Cut}})[^\]}])*) [\]}]?)""";

    /// <summary>The word after "Bearer", unless it is prose or a parameter of a challenge.</summary>
    private const string BearerToken =
        """
        (?![ ]) (?<=(?<![a-z])bearer(?:[ ]|:|[ ]token:)[ ]*["'<]?)
        (?!(?:tokens?|authentication|authorization|scheme)[.:]?(?![^\s"',;)])|(?:realm|error)=)
        [^\s"',;\\<>()\[\]{}]+ (?<![.:])
        """;

    /// <summary>
    /// A character of a URL's user information. It never begins the next URL, which keeps the time linear, or the name by which
    /// <see cref="ApplyToAllKeys"/> later recognizes a value.
    /// </summary>
    private const string UserCharacter = $"""(?:(?!://|key(?:=|{Quote}))[^\s@"])""";

    /// <summary>Converts the text to a single line, and masks its secrets.</summary>
    /// <remarks>The order matters, because each form can end in the middle of a value that an earlier one masks completely.</remarks>
    public static string Apply(string? text)
    {
        var masked = SecretProperty().Replace(PlainText.OneLine(text ?? ""), Hidden);
        masked = Credential().Replace(masked, Hidden);
        return UserWithSlashInPassword().Replace(masked, Hidden);
    }

    /// <summary>Also masks the value of every other name that ends in "key".</summary>
    public static string ApplyToAllKeys(string text) => AssignedKey().Replace(KeyProperty().Replace(Apply(text), Hidden), Hidden);

    [GeneratedRegex($"(?![ ]) (?<={SecretName}{Quote}[ ]*:[ ]*) {JsonValue}", Options)]
    private static partial Regex SecretProperty();

    [GeneratedRegex($"(?![ ]) (?<=key{Quote}[ ]*:[ ]*) {JsonValue}", Options)]
    private static partial Regex KeyProperty();

    /// <summary>An assigned secret, a bearer token, or the user information of a URL.</summary>
    [GeneratedRegex($@"(?<={SecretName}[ ]*=){AssignedValue} | {BearerToken} | (?<=://)[^/\s]+@", Options)]
    private static partial Regex Credential();

    /// <summary>
    /// The user information of a URL whose password contains a slash. A port, a list of hosts with ports, or an IPv6 address shows
    /// that the slash begins a path instead.
    /// </summary>
    [GeneratedRegex(
        $"""
        (?<=://) (?>(?:(?![/:\[]){UserCharacter})*) : (?!(?>[0-9]+ (?:,[\w.-]+:[0-9]+)*)/)
        (?>{UserCharacter}*) @ (?:(?>(?:(?!/){UserCharacter})*)@)*
        """,
        Options)]
    private static partial Regex UserWithSlashInPassword();

    [GeneratedRegex($"(?<=key[ ]*=){AssignedValue}", Options)]
    private static partial Regex AssignedKey();
}
