namespace Failover.Cli.Output;

/// <summary>Prints the results of a command on several elections. The text is bounded, and the JSON is complete.</summary>
internal static class BulkResultView
{
    private const int MaxSuccesses = 3;

    /// <summary>Prints the results, and ends with the number of successes and their effect.</summary>
    public static void Print(Printer printer, IReadOnlyList<ElectionReport> reports, Commands.BulkWording wording, bool isDryRun)
    {
        if (printer.IsJson)
        {
            printer.Json(reports, CliJson.Default.IReadOnlyListElectionReport);
            return;
        }

        ElectionReport[] done = [.. reports.Where(IsDone)];
        PrintLines(printer, done, MaxSuccesses, _ => ResultView.Verdict(isDryRun));
        PrintLines(
            printer,
            [.. reports.Where(report => !IsDone(report))],
            GroupedGrid.MaxRows,
            outcome => Piece.Bad(outcome == OperatorOutcome.Unknown ? "Unconfirmed: " : $"Not {wording.Verb}: "));
        if (done.Length > 0)
        {
            var count = $"{CountText.Of(done.Length, wording.Noun)} {(isDryRun ? "would be " : "")}{wording.Verb}.";
            printer.Line([count, .. wording.Effect?.Invoke(done) ?? []]);
        }
    }

    /// <exception cref="CliException">The command failed for at least one election.</exception>
    public static void ThrowIfFailed(IReadOnlyList<ElectionReport> reports, string verb, string noun, IReadOnlyList<string> next)
    {
        ElectionReport[] failed = [.. reports.Where(report => !IsDone(report))];
        if (failed.Length > 0)
        {
            // A conflict needs only a new review, so any other failure determines the exit code.
            var worst = failed.FirstOrDefault(IsUnconfirmed)
                ?? failed.MaxBy(report => ExitCodeOf(report) switch { ExitCode.Unreachable => 2, ExitCode.Conflict => 0, _ => 1 })!;
            var counts = failed.CountBy(report => IsUnconfirmed(report) ? "Unconfirmed" : $"Not {verb}")
                .Select(count => $"{count.Key}: {Words.Number(count.Value)} of {CountText.Of(reports.Count, noun)}.");
            throw new CliException(ExitCodeOf(worst), string.Join(' ', counts))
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
            var subject = SubjectOf([.. group.Select(report => report.Election).OfType<string>()], group.Key.Message);
            printer.Line(verdict(group.Key.Outcome), subject, ResultView.Sentence(group.Key.Message));
        }

        if (groups.Length > max)
        {
            printer.Line(Piece.Quiet($"… and {Words.Number(groups.Skip(max).Sum(group => group.Count()))} more."));
        }
    }

    /// <summary>Returns the names to print before a message. Most messages name their election, which is then not repeated.</summary>
    private static string SubjectOf(string[] elections, string message)
    {
        var isNamed = elections is [var only] && message.Split(' ', ',', ':', ';', '\'').Contains(only);
        return isNamed || elections.Length == 0 ? "" : $"{Words.List([.. elections.Select(ElectionNames.Display)], max: 3)}: ";
    }

    private static bool IsDone(ElectionReport report) => report.Outcome == OperatorOutcome.Done;

    private static bool IsUnconfirmed(ElectionReport report) => report.Outcome == OperatorOutcome.Unknown;

    private static int ExitCodeOf(ElectionReport report) => report.Outcome is { } known ? ExitCode.Of(known) : ExitCode.Failed;
}
