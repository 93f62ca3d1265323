namespace Failover.Cli.Output;

/// <summary>Prints the results of a command on several elections. The text is bounded, and the JSON is complete.</summary>
internal static class BulkResultView
{
    private const int MaxSuccesses = 3;

    /// <summary>Prints the results. The verb is in the past tense, such as <c>approved</c>, and the noun is what it applies to.</summary>
    /// <exception cref="CliException">The command failed for at least one election.</exception>
    public static void Print(
        Printer printer, IReadOnlyList<ElectionReport> reports, string verb, string noun, bool isDryRun, IReadOnlyList<string> next)
    {
        var byResult = reports.ToLookup(report => report.Outcome == OperatorOutcome.Done);
        ElectionReport[] done = [.. byResult[true]], failed = [.. byResult[false]];
        if (printer.IsJson)
        {
            printer.Json(reports, CliJson.Default.IReadOnlyListElectionReport);
        }
        else
        {
            PrintLines(printer, done, MaxSuccesses, _ => ResultView.Verdict(isDryRun));
            PrintLines(
                printer,
                failed,
                GroupedGrid.MaxRows,
                outcome => Piece.Bad(outcome == OperatorOutcome.Unknown ? "Unconfirmed: " : $"Not {verb}: "));
            if (done.Length > 0)
            {
                printer.Line($"{CountText.Of(done.Length, noun)} {(isDryRun ? "would be " : "")}{verb}.");
            }
        }

        if (failed.Length > 0)
        {
            // A conflict needs only a new review, so any other failure determines the exit code.
            var worst = failed.MaxBy(report => ExitCodeOf(report) switch { ExitCode.Unreachable => 2, ExitCode.Conflict => 0, _ => 1 })!;
            throw new CliException(ExitCodeOf(worst), $"Not {verb}: {Words.Number(failed.Length)} of {CountText.Of(reports.Count, noun)}.")
            {
                Outcome = worst.Outcome,
                Next = next,
            };
        }
    }

    private static void PrintLines(Printer printer, ElectionReport[] reports, int max, Func<OperatorOutcome?, Piece> verdict)
    {
        var groups = reports.GroupBy(report => (report.Outcome, report.Message)).ToArray();
        foreach (var group in groups.Take(max))
        {
            var names = Words.List([.. group.Select(report => report.Election).OfType<string>()], max: 3);
            printer.Line(verdict(group.Key.Outcome), names.Length == 0 ? "" : $"{names}: ", ResultView.Sentence(group.Key.Message));
        }

        if (groups.Length > max)
        {
            printer.Line(Piece.Quiet($"… and {Words.Number(groups.Skip(max).Sum(group => group.Count()))} more."));
        }
    }

    private static int ExitCodeOf(ElectionReport report) => report.Outcome is { } known ? ExitCode.Of(known) : ExitCode.Failed;
}
