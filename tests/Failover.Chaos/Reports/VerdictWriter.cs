namespace Failover.Chaos.Reports;

/// <summary>Prints what a run checked and its verdict, on one screen. <see cref="ReportWriter"/> writes the details.</summary>
internal static class VerdictWriter
{
    public static void Write(Summary summary, string? reportPath, TextWriter output)
    {
        if (summary.Checks.Count > 0)
        {
            WriteStatistics(summary, reportPath, output);
        }

        output.WriteLine(Verdict(summary));
    }

    private static void WriteStatistics(Summary summary, string? reportPath, TextWriter output)
    {
        output.WriteLine();
        output.WriteLine($"Faults: {summary.Faults} in {summary.Minutes:F1} minutes. Failovers: {summary.Failovers}.");
        if (summary.Kinds is [{ MedianVacancyMilliseconds: { } median, LongestVacancyMilliseconds: { } longest }])
        {
            output.WriteLine($"Time without a leader: median {median:F0} ms, maximum {longest:F0} ms.");
        }

        if (summary.StaleWritesRefused > 0)
        {
            output.WriteLine($"Late writes that the fence rejected: {summary.StaleWritesRefused}.");
        }

        if (summary.FalseFailovers.Count > 0)
        {
            output.WriteLine($"False failovers, in which no fault affected the leader: {summary.FalseFailovers.Count}.");
        }

        foreach (var (group, reason) in summary.Skipped)
        {
            output.WriteLine($"Not run: {group}. {reason}");
        }

        output.WriteLine(reportPath is null ? "For a full report, add --report PATH." : $"The full report is in {reportPath}.md.");
        output.WriteLine();
        output.WriteLine("What was checked, and how often:");
        foreach (var (check, count) in summary.Checks.Where(check => check.Value > 0))
        {
            output.WriteLine($"{count,8}  {check}");
        }

        output.WriteLine();
    }

    /// <summary>Quotes only the first problem, because the rounds have already printed each one in full.</summary>
    private static string Verdict(Summary summary)
    {
        if (summary.Violations is [var violation, ..])
        {
            return $"FAILED. Violation 1 of {summary.Violations.Count}: {FirstLine(violation)}";
        }

        if (summary.TestFaults is [var error, ..])
        {
            return $"INCOMPLETE. Harness error 1 of {summary.TestFaults.Count}: {FirstLine(error)}";
        }

        if (summary.Faults == 0)
        {
            return "INCOMPLETE. No fault was injected. Use more --minutes or another --seed.";
        }

        return $"PASSED. No two leaders overlapped, and none of the {summary.Acknowledged} tasks was lost.";
    }

    private static string FirstLine(string text) => text.Split('\n')[0];
}
