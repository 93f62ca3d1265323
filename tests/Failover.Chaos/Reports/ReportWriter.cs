using System.Globalization;
using System.Text;
using System.Text.Json;

namespace Failover.Chaos.Reports;

internal static class ReportWriter
{
    private static readonly JsonSerializerOptions Json = new(JsonSerializerDefaults.Web) { WriteIndented = true };

    /// <summary>Writes <c>{path}.md</c> and <c>{path}.json</c>.</summary>
    public static async Task WriteAsync(Summary summary, string path)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(Path.GetFullPath($"{path}.md"))!);
        await File.WriteAllTextAsync($"{path}.md", Markdown(summary));
        await File.WriteAllTextAsync($"{path}.json", JsonSerializer.Serialize(summary, Json) + "\n");
    }

    public static string Markdown(Summary summary)
    {
        var text = new StringBuilder();
        Line(text, $"# Chaos test report");
        Line(text, $"");
        Line(text, $"Seed {summary.Seed}, {summary.Minutes:F1} minutes, {summary.Rounds} rounds, each with a new cluster. See docs/design/verification.md for the method.");
        Line(text, $"");
        Line(text, $"| | | required |");
        Line(text, $"| --- | --- | --- |");
        Line(text, $"| violations of an invariant | {summary.Violations.Count} | 0 |");
        Line(text, $"| acknowledged writes lost | {summary.Lost} of {summary.Acknowledged} | 0 |");
        Line(text, $"| faults | {summary.Faults} | |");
        Line(text, $"| SIGKILLs | {summary.Kills} | |");
        Line(text, $"| failovers: total, caused or delayed by operators | {summary.Failovers}, {summary.FailoversByOperators} | |");
        Line(text, $"| rounds aborted by a harness error | {summary.TestFaults.Count} | |");
        Line(text, $"| false failovers: a leader replaced although no fault affected it | {summary.FalseFailovers.Count} | |");
        Line(text, $"| stale writes that the database rejected | {summary.StaleWritesRefused} | |");
        Line(text, $"");
        Line(text, $"Times are in milliseconds. A vacancy lasts from a leader's last confirmed action, or from the fault if that was later, to the next leadership. Actions are about 50 ms apart. Failovers that operators caused or delayed are excluded. Recovery lasts from the end of the fault until all members agree on an active leader, and includes process startup.");
        Line(text, $"");
        Line(text, $"| fault | count | failovers | by operators | vacancy, median | vacancy, max | recovery, max |");
        Line(text, $"| --- | --- | --- | --- | --- | --- | --- |");
        foreach (var kind in summary.Kinds)
        {
            Line(text, $"| {kind.Kind} | {kind.Faults} | {kind.Failovers} | {kind.ByOperators} | {kind.MedianVacancyMilliseconds:F0} | {kind.LongestVacancyMilliseconds:F0} | {kind.LongestToAgreeMilliseconds:F0} |");
        }

        Table(text, "check", summary.Checks);
        Table(text, "failpoint reached", summary.Steps);
        Table(text, "event", summary.Events);
        foreach (var failover in summary.FalseFailovers)
        {
            Line(text, $"");
            Line(text, $"**False failover** in {failover.Round}: {failover.What}, at {failover.Load}. Member logs:");
            Line(text, $"");
            foreach (var line in failover.Logged)
            {
                Line(text, $"    {line}");
            }
        }

        foreach (var fault in summary.TestFaults)
        {
            Line(text, $"");
            Line(text, $"Harness error: {fault.ReplaceLineEndings(" ")}");
        }

        foreach (var (group, reason) in summary.Skipped)
        {
            Line(text, $"");
            Line(text, $"Not run: {group}. {reason}");
        }

        foreach (var violation in summary.Violations)
        {
            Line(text, $"");
            Line(text, $"**Violation:** {violation}");
        }

        return text.ToString();
    }

    private static void Table(StringBuilder text, string title, IReadOnlyDictionary<string, long> counts)
    {
        if (counts.Count == 0)
        {
            return;
        }

        Line(text, $"");
        Line(text, $"| {title} | count |");
        Line(text, $"| --- | --- |");
        foreach (var (name, count) in counts)
        {
            Line(text, $"| {name} | {count} |");
        }
    }

    private static void Line(StringBuilder text, FormattableString line) => text.Append(line.ToString(CultureInfo.InvariantCulture)).Append('\n');
}
