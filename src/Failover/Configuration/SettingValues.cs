using System.Globalization;
using System.Text.RegularExpressions;

namespace Failover.Configuration;

/// <summary>Checks the text of a single configuration value, and converts common spellings to the one that the binder reads.</summary>
internal static partial class SettingValues
{
    /// <summary>Returns the value in the binder's format if its meaning is clear, and otherwise unchanged.</summary>
    public static string Normalize(string value, Type type)
    {
        // TimeSpan.Parse reads 24:00:00 as 24 days, and rejects 00:90:00.
        if (type == typeof(TimeSpan) && ClockTime().Match(value) is { Success: true, Groups: var parts })
        {
            var seconds = (Number(parts[1]) * 3600) + (Number(parts[2]) * 60) + Number(parts[3]);
            return new TimeSpan((long)(seconds * TimeSpan.TicksPerSecond)).ToString("c", CultureInfo.InvariantCulture);
        }

        // Tools that generate JSON or YAML often write whole numbers as 5.0.
        return type == typeof(int) && WholeNumber().Match(value) is { Success: true } whole ? whole.Groups[1].Value : value;

        static decimal Number(Group part) => decimal.Parse(part.ValueSpan, CultureInfo.InvariantCulture);
    }

    /// <summary>Returns why a normalized value cannot be bound to the type, or null if it can.</summary>
    public static string? FindProblem(string value, Type type)
    {
        if (type == typeof(TimeSpan) && int.TryParse(value, CultureInfo.InvariantCulture, out var days))
        {
            return $"is not a duration: a plain number would mean {days} days. Use hh:mm:ss.fff, for example 00:00:02.500.";
        }

        if (type == typeof(string) || CanBind(value, type))
        {
            return null;
        }

        if (type.IsEnum)
        {
            return $"must be one of {string.Join(", ", Enum.GetNames(type))}.";
        }

        if (type == typeof(TimeSpan))
        {
            return "is not a duration. Use hh:mm:ss.fff, for example 00:00:02.500.";
        }

        if (type == typeof(bool))
        {
            return "must be true or false.";
        }

        if (type == typeof(int))
        {
            return "must be a whole number of at most nine digits, without separators, for example 5.";
        }

        var withPoint = value.Replace(',', '.');
        return CanBind(withPoint, type) ? $"is not a number. Use a decimal point: {withPoint}." : "is not a number.";
    }

    /// <summary>Returns a warning if a valid value is easily misread, or null.</summary>
    public static string? FindWarning(string value, Type type)
    {
        if (type != typeof(TimeSpan))
        {
            return null;
        }

        var parsed = TimeSpan.Parse(value, CultureInfo.InvariantCulture);
        return value.Count(character => character == ':') switch
        {
            1 => $"is read as {parsed:c}. Specify all three parts, hh:mm:ss, if you mean 00:{value.Trim()}.",
            3 => $"is read as days:hours:minutes:seconds, which is {parsed:c}. Use hh:mm:ss.fff if the last part is a fraction.",
            _ => null,
        };
    }

    /// <summary>The binder does not accept group separators, so 0,02 must not pass as 2.</summary>
    private static bool CanBind(string value, Type type)
    {
        if (type.IsEnum)
        {
            return Enum.GetNames(type).Contains(value.Trim(), StringComparer.OrdinalIgnoreCase);
        }

        if (type == typeof(TimeSpan))
        {
            return TimeSpan.TryParse(value, CultureInfo.InvariantCulture, out _);
        }

        return Type.GetTypeCode(type) switch
        {
            TypeCode.Boolean => bool.TryParse(value, out _),
            TypeCode.Int32 => int.TryParse(value, CultureInfo.InvariantCulture, out _),
            TypeCode.Double => double.TryParse(value, NumberStyles.Float, CultureInfo.InvariantCulture, out _),
            _ => false,
        };
    }

    [GeneratedRegex(@"^\s*([0-9]{1,6}):([0-9]{1,6}):([0-9]{1,6}(?:\.[0-9]{1,7})?)\s*$")]
    private static partial Regex ClockTime();

    [GeneratedRegex(@"^\s*([+-]?[0-9]+)\.0{1,2}\s*$")]
    private static partial Regex WholeNumber();
}
