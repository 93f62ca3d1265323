using System.Text.RegularExpressions;
using Failover.Diagnostics;
using Failover.Shared;

namespace Failover.Administration;

/// <summary>Prepares keys, reasons and errors for the text of an alert, so that no receiver interprets them.</summary>
internal static partial class AlertText
{
    private const int MaxNamed = 5;

    /// <summary>Applies after escaping, which can make a text several times longer. Discord rejects more than 2,000 characters.</summary>
    private const int MaxErrorLength = 500;

    public static string List(string[] elections) =>
        string.Join(", ", elections.Take(MaxNamed).Select(NameOf))
        + (elections.Length > MaxNamed ? $" and {elections.Length - MaxNamed} more" : "");

    public static string NameOf(string election) => WithoutMarkup(ElectionNames.Display(election));

    /// <summary>
    /// States how long a problem has lasted. The delay is only a lower bound, because it starts when this member notices the problem.
    /// </summary>
    public static string AtLeast(TimeSpan delay) => $"at least {DisplayText.Duration(delay.TotalMilliseconds)}";

    /// <summary>Quotes an error. An alert leaves the cluster, so this masks more than the failed member did.</summary>
    public static string QuoteError(string error) =>
        FailingWorkText.Truncate(WithoutMarkup(SafeText.Of(SecretMask.ApplyToAllKeys(error))), MaxErrorLength);

    /// <summary>Shows markup as code points, as <see cref="SafeText"/> shows control characters.</summary>
    public static string WithoutMarkup(string text) => Markup().Replace(text, match => $"\\u{{{(int)match.Value[0]:x2}}}");

    /// <summary>What a chat service would turn into a mention or a link, or Windows would interpret in a batch file's argument.</summary>
    /// <remarks>Brackets can form only an inline link, because the definition of a reference link must begin a line.</remarks>
    [GeneratedRegex(@"[<>%&|^]|\](?=\s*\()|(?<![A-Za-z0-9])@|@(?=everyone|here)", RegexOptions.CultureInvariant)]
    private static partial Regex Markup();
}
