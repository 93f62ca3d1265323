namespace Failover.Cli.Output;

/// <summary>Prints vacancies with their duration, cause and next step.</summary>
internal static class VacancyView
{
    /// <summary>Prints up to <c>max</c> elections that have no leader, each preceded by an empty line, and counts the rest.</summary>
    public static void Print(Printer printer, IReadOnlyList<ElectionStatus> elections, TimeProvider clock, int max = 20)
    {
        var vacant = elections.Where(election => election.Leader is null).ToArray();
        foreach (var election in vacant.Take(max))
        {
            printer.Line();
            Print(printer, election, clock);
        }

        if (vacant.Length > max)
        {
            printer.Line();
            printer.Line(Piece.Bad($"No leader in {CountText.Of(vacant.Length - max, "more election")}."));
        }

        if (vacant.Count(election => election.Request is not null) > 1)
        {
            printer.Line("Review and approve several together: ", Piece.Command("failover approve --all"));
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
