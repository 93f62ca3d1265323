using System.Globalization;

namespace Failover.Chaos.CommandLine;

/// <summary>Parses the value of an option or an environment variable, or throws <see cref="UsageException"/>.</summary>
internal static class OptionValue
{
    /// <summary>Within these limits, a derived duration neither rounds to zero nor overflows.</summary>
    private const double MinNumber = 0.001, MaxNumber = 100_000;

    public static double Number(string option, string text) =>
        double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var number) && number is >= MinNumber and <= MaxNumber
            ? number
            : throw new UsageException($"{option} must be a number from {MinNumber} to {MaxNumber}, but is '{text}'.");

    public static int Integer(string option, string text) => int.TryParse(text, CultureInfo.InvariantCulture, out var number)
        ? number
        : throw new UsageException($"{option} must be a 32-bit integer, but is '{text}'.");

    /// <summary>Accepts only a name, whereas <c>Enum.Parse</c> also accepts numbers and lists.</summary>
    public static T Name<T>(string option, string text)
        where T : struct, Enum => Enum.GetNames<T>().Contains(text, StringComparer.OrdinalIgnoreCase)
            ? Enum.Parse<T>(text, ignoreCase: true)
            : throw new UsageException($"Unknown value '{text}' for {option}.");
}
