using System.Globalization;
using System.Text.RegularExpressions;

namespace Failover.BrowserTests.Outcomes;

/// <summary>What an operator concludes from the page's text: the least and the most elections or members that have changed.</summary>
internal sealed partial record Claim(int Least, int Most)
{
    public bool IsCertain => Least == Most;

    /// <summary>Reads a dialog's response or a toast. The first statement that it finds counts, so a false one cannot hide.</summary>
    public static Claim Read(string text)
    {
        if (NothingDone().IsMatch(text))
        {
            Assert.DoesNotMatch(Unknown(), text);
            return new Claim(0, 0);
        }

        if (Count().Match(text) is { Success: true } match)
        {
            var count = int.Parse(match.Groups["count"].Value, CultureInfo.InvariantCulture);
            return new Claim(count, match.Groups["least"].Success ? int.MaxValue : count);
        }

        if (Unknown().IsMatch(text))
        {
            return new Claim(0, int.MaxValue);
        }

        Assert.Contains(": done", text, StringComparison.Ordinal);
        return new Claim(1, 1);
    }

    [GeneratedRegex("nothing was (done|changed)|No handover would improve", RegexOptions.IgnoreCase)]
    private static partial Regex NothingDone();

    [GeneratedRegex(@"(?<least>At least )?(?<count>\d+)( of \d+ (election|request)| elections? handed over)")]
    private static partial Regex Count();

    [GeneratedRegex("may have been executed|may be partly done|is unknown")]
    private static partial Regex Unknown();
}
