using System.Text;

namespace Comparison.Reporting;

/// <summary>The report as Markdown.</summary>
internal static class MarkdownReport
{
    public static string Write(Report report)
    {
        var text = new StringBuilder();
        text.AppendLine("# Automatic or operator-approved?").AppendLine();
        text.AppendLine(report.Verdict()).AppendLine();
        foreach (var warning in report.Warnings)
        {
            text.AppendLine(warning).AppendLine();
        }

        text.AppendLine(report.WhatIsLost()).AppendLine();
        text.AppendLine("## Measurements").AppendLine();
        Append(text, ReportTables.Measured(report));
        foreach (var violation in report.Violations.DefaultIfEmpty(
            "All checks passed (one leader at a time, increasing terms, no lost or duplicate results) in every scenario and mode."))
        {
            text.AppendLine(violation).AppendLine();
        }

        text.AppendLine("## Assumptions: parameters of the script").AppendLine();
        Append(text, ReportTables.Parameters(report));
        text.AppendLine("## Yearly projection from the measurements and assumptions").AppendLine();
        Append(text, ReportTables.Yearly(report));
        if (report.Command is { } command)
        {
            text.AppendLine("```").AppendLine(command).AppendLine("```").AppendLine();
        }

        text.AppendLine(System.Globalization.CultureInfo.InvariantCulture, $"Seed {report.Seed}. {report.Machine}");
        return text.ToString();
    }

    private static void Append(StringBuilder text, ReportTable table)
    {
        Append(text, table.Head);
        Append(text, [.. table.Head.Select(_ => "---")]);
        foreach (var row in table.Rows)
        {
            Append(text, row);
        }

        text.AppendLine();
    }

    private static void Append(StringBuilder text, IReadOnlyList<string> cells)
    {
        var escaped = cells.Select(cell => cell.Replace("|", "\\|", StringComparison.Ordinal).ReplaceLineEndings(" "));
        text.AppendLine($"| {string.Join(" | ", escaped)} |");
    }
}
