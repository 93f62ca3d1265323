using System.Globalization;
using System.Text;
using Failover.Sessions;

namespace Failover.Cli.Formatting;

/// <summary>Formats values for display.</summary>
internal static class Words
{
    public static string Number(long value) => value.ToString(CultureInfo.InvariantCulture);

    /// <summary>Lists up to <c>max</c> names, and counts the rest.</summary>
    public static string List(IReadOnlyCollection<string> names, int max) =>
        $"{string.Join(", ", names.Take(max))}{(names.Count > max ? $" and {Number(names.Count - max)} more" : "")}";

    /// <summary>Lists up to <c>max</c> elections with their keys, and counts the rest.</summary>
    public static string Elections(IReadOnlyCollection<string> names, int max) =>
        List([.. names.Select((name, index) => index < max ? ElectionNames.Display(name) : name)], max);

    /// <summary>Formats a time in UTC, for comparison with logs.</summary>
    public static string Time(DateTimeOffset at) => at.ToUniversalTime().ToString("yyyy-MM-dd HH:mm:ss'Z'", CultureInfo.InvariantCulture);

    public static string Ago(DateTimeOffset at, TimeProvider clock) =>
        clock.GetUtcNow() - at < TimeSpan.FromSeconds(1) ? "just now" : $"{Since(at, clock)} ago";

    /// <summary>Formats the time elapsed since then.</summary>
    public static string Since(DateTimeOffset at, TimeProvider clock) => Coarse(clock.GetUtcNow() - at);

    public static string Milliseconds(double milliseconds) => milliseconds < 10_000
        ? $"{milliseconds.ToString("0.#", CultureInfo.InvariantCulture)} ms"
        : Coarse(TimeSpan.FromMilliseconds(Math.Min(milliseconds, 1e14)));

    public static string Session(SessionId? session) => session?.ToString() ?? "-";

    public static string Labels(IReadOnlyDictionary<string, string> labels) => labels.Count == 0
        ? "-"
        : string.Join(", ", labels.OrderBy(label => label.Key, StringComparer.Ordinal).Select(label => $"{label.Key}={label.Value}"));

    /// <summary>Formats the time without a leader before a term. In a handover, release and promotion are one entry.</summary>
    public static string VacantBefore(TermRecord term)
    {
        if (VacancyTime.IsUnmeasured(term))
        {
            return "-";
        }

        return VacancyTime.TotalMs(term.Cause, term.VacantMs, term.DetectionMs) is { } total ? Milliseconds(total) : "unknown";
    }

    /// <summary>Formats how long a vacant election has had no leader.</summary>
    public static string VacantFor(ElectionStatus election, TimeProvider clock) =>
        VacancyTime.Describe(election, clock.GetUtcNow() - election.Since, Coarse);

    /// <summary>Converts an enum name to words: <c>CrashConfirmed</c> becomes "crash confirmed".</summary>
    public static string Of<T>(T value)
        where T : struct, Enum
    {
        var words = new StringBuilder();
        foreach (var character in value.ToString())
        {
            if (char.IsUpper(character) && words.Length > 0)
            {
                words.Append(' ');
            }

            words.Append(char.ToLowerInvariant(character));
        }

        return words.ToString();
    }

    private static string Coarse(TimeSpan time) => time switch
    {
        { TotalSeconds: < 60 } => $"{Math.Max(0, (int)time.TotalSeconds)}s",
        { TotalMinutes: < 60 } => $"{time.Minutes}m {time.Seconds}s",
        { TotalHours: < 24 } => $"{time.Hours}h {time.Minutes}m",
        _ => $"{(long)time.TotalDays}d {time.Hours}h",
    };
}
