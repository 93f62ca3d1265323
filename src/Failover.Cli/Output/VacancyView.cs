namespace Failover.Cli.Output;

/// <summary>Prints vacancies with their duration, cause and next step.</summary>
internal static class VacancyView
{
    private const int Most = 20;

    /// <summary>Prints each election that has no leader, preceded by an empty line.</summary>
    public static void Print(Printer printer, IReadOnlyList<ElectionStatus> elections, TimeProvider clock)
    {
        var vacant = elections.Where(election => election.Leader is null).ToArray();
        foreach (var election in vacant.Take(Most))
        {
            printer.Line();
            Print(printer, election, clock);
        }

        if (vacant.Length > Most)
        {
            printer.Line();
            printer.Line(Piece.Bad($"No leader in {Words.Count(vacant.Length - Most, "more election")}."));
        }
    }

    /// <summary>Prints one election that has no leader.</summary>
    public static void Print(Printer printer, ElectionStatus election, TimeProvider clock)
    {
        var vacancy = Piece.Bad(ElectionView.Vacancy(election, clock));
        if (election.Request is { } request)
        {
            printer.Line(
                vacancy,
                Piece.Warning(
                    $"; awaiting approval: request {Words.Number(request.Number)}, revision {Words.Number(request.Revision)}, " +
                    $"candidate {request.Candidate?.Member ?? "none"}."));
            printer.Line("  Review and decide: ", Piece.Command($"failover approve {ShellWords.Quote(election.Name)}"));
            return;
        }

        // Earlier releases do not report WhyVacant.
        printer.Line(vacancy, Piece.Warning($": {election.WhyVacant ?? VacancyText.WhileVacant(election.Cause)}."));
        if (NextStep(election) is { } next)
        {
            printer.Line("  Next step: ", Piece.Command(next));
        }
    }
    /// <summary>Returns the command to suggest, or null if there is a leader or one is about to be promoted.</summary>
    public static string? NextStep(ElectionStatus election) =>
        election.Leader is not null ? null
        : election.NextStep is { } next ? $"failover {next}"
        : election.WhyVacant is null ? $"failover explain {ShellWords.Quote(election.Name)}"
        : null;
}
