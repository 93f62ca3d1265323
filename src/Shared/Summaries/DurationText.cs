using System.Globalization;

namespace Failover.Shared;

/// <summary>Parses and formats durations as a number and a unit, such as <c>90s</c> or <c>10m</c>.</summary>
internal static class DurationText
{
    private static readonly (string Unit, double Milliseconds)[] Units =
        [("ms", 1), ("s", 1_000), ("m", 60_000), ("h", 3_600_000), ("d", 86_400_000)];

    /// <summary>The long forms of the units.</summary>
    private static readonly Dictionary<string, string> LongUnits = new(StringComparer.OrdinalIgnoreCase)
    {
        ["sec"] = "s",
        ["second"] = "s",
        ["seconds"] = "s",
        ["min"] = "m",
        ["minute"] = "m",
        ["minutes"] = "m",
        ["hour"] = "h",
        ["hours"] = "h",
        ["day"] = "d",
        ["days"] = "d",
    };

    /// <summary>Parses a duration. Returns null if it is invalid or too large.</summary>
    public static TimeSpan? Parse(string text)
    {
        text = text.Trim();
        var digits = text.TakeWhile(char.IsAsciiDigit).Count();
        var written = text[digits..].TrimStart();
        var unit = Units.FirstOrDefault(unit =>
            string.Equals(unit.Unit, LongUnits.GetValueOrDefault(written, written), StringComparison.OrdinalIgnoreCase));
        return unit.Unit is not null
            && long.TryParse(text.AsSpan(0, digits), NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            && number * unit.Milliseconds <= TimeSpan.FromDays(36_500).TotalMilliseconds
                ? TimeSpan.FromMilliseconds(number * unit.Milliseconds)
                : null;
    }

    /// <summary>Formats a duration in the largest unit that needs no fraction.</summary>
    public static string Format(TimeSpan time)
    {
        var milliseconds = (long)time.TotalMilliseconds;
        var (unit, length) = Units.Last(unit => milliseconds % unit.Milliseconds == 0);
        return milliseconds == 0 ? "0s" : string.Create(CultureInfo.InvariantCulture, $"{milliseconds / (long)length}{unit}");
    }

    public static string Format(long milliseconds) => Format(TimeSpan.FromMilliseconds(milliseconds));
}
