using System.Globalization;
using System.Text.RegularExpressions;
using Failover.Elections;

namespace Failover.Storage;

/// <summary>
/// The content of the file <c>recover</c>: an operator's request that a member become the only voter at its next start. The first line is
/// the reason. Further lines may hold options, as in <c>minimum-term: 5000</c> and <c>force: true</c>.
/// </summary>
internal sealed partial record RecoveryRequest(string Reason)
{
    /// <summary>A term that the recovered cluster must not stay below, or 0.</summary>
    public long MinimumTerm { get; init; }

    /// <summary>Whether to recover even if the address of another voter accepts connections.</summary>
    public bool IsForced { get; init; }

    /// <summary>Parses the file. A line that is not an option continues the reason.</summary>
    /// <exception cref="FormatException">An option has an invalid value; the message names it.</exception>
    public static RecoveryRequest Parse(string text)
    {
        var lines = text.Trim().ReplaceLineEndings("\n").Split('\n');
        var request = new RecoveryRequest(lines[0].Trim());
        foreach (var line in lines.Skip(1))
        {
            var option = Option().Match(line);
            var value = option.Groups["value"].Value;
            if (!option.Success)
            {
                request = request with { Reason = $"{request.Reason} {line.Trim()}".Trim() };
            }
            else if (option.Groups["force"].Success)
            {
                request = request with { IsForced = ParseForce(value) };
            }
            else
            {
                request = request with { MinimumTerm = ParseTerm(value) };
            }
        }

        return request;
    }

    /// <summary>Returns the text of the file.</summary>
    public string Format() => string.Concat(
        $"{Reason}\n",
        MinimumTerm > 0 ? string.Create(CultureInfo.InvariantCulture, $"minimum-term: {MinimumTerm}\n") : "",
        IsForced ? "force: true\n" : "");

    private static bool ParseForce(string value) =>
        bool.TryParse(value, out var isForced) ? isForced : throw new FormatException($"'force' must be true or false, not '{value}'");

    private static long ParseTerm(string value) =>
        long.TryParse(value, NumberStyles.None, CultureInfo.InvariantCulture, out var term) && term <= TermFloor.Max
            ? term
            : throw new FormatException($"'minimum-term' must be a whole number of at most {TermFloor.Max}, in digits only, not '{value}'");

    [GeneratedRegex(
        @"^\s*(?:(?<force>force)|minimum[-_ ]?term)\s*[:=]\s*(?<value>.*?)\s*$",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex Option();
}
