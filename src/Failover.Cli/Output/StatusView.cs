namespace Failover.Cli.Output;

/// <summary>Prints the cluster status.</summary>
internal static class StatusView
{
    private const int MaxMembers = 10;

    /// <summary>Prints the totals, and then the elections and members that need attention most.</summary>
    public static void Print(
        Printer printer, ClusterStatus status, StatusSummary summary, SelectionWords selection, TimeProvider clock, bool showsAll = false)
    {
        printer.Line(
            Piece.Strong(status.ClusterId),
            $" as seen by {status.Member}: coordinator ",
            status.Coordinator is { } coordinator ? coordinator : Piece.Bad("unknown"),
            $", log index {Words.Number(status.Index)}, audit record {Words.Number(status.AuditCount)}");
        PrintTotals(printer, status, summary.Totals);
        Warn(printer, status);
        WarnOfCertificate(printer, status, clock);
        foreach (var warning in summary.Warnings)
        {
            printer.Line(Piece.Warning(warning));
        }

        VacancyView.PrintCauses(printer, summary.Causes, selection);
        printer.Line();
        PrintElections(printer, status, summary, clock);
        if (summary.Selected is null)
        {
            printer.Line();
            MemberView.Print(printer, status, summary, showsAll ? int.MaxValue : MaxMembers, "CLUSTER ADDRESS", "LABELS");
        }

        VacancyView.Print(printer, summary.Vacancies, clock);
    }

    /// <summary>Reports an outage, if there is one; on standard error if standard output is for programs.</summary>
    public static void Warn(Printer printer, ClusterStatus status, bool isOutputData = false)
    {
        Piece[] warning;
        if (status.Outage is { } outage)
        {
            warning = [Piece.Bad(outage), " The last known state follows."];
        }
        else if (!status.HasSession)
        {
            warning = [Piece.Warning(OutageText.Of(status.Member, cause: null))];
        }
        else
        {
            return;
        }

        if (isOutputData || printer.IsJson)
        {
            printer.ErrorLine(warning);
        }
        else
        {
            printer.Line(warning);
        }
    }

    private static void WarnOfCertificate(Printer printer, ClusterStatus status, TimeProvider clock)
    {
        if (CertificateText.Warning(status, clock.GetUtcNow()) is { } warning)
        {
            printer.Line(Piece.Warning(warning));
        }
    }

    private static void PrintTotals(Printer printer, ClusterStatus status, ElectionTotals totals)
    {
        if (status.Voters is not { } voters)
        {
            return;
        }

        var (all, led) = (totals.Elections, totals.Led);
        printer.Line(
            "Elections: ",
            new Piece($"{Words.Number(led)} of {Words.Number(all)} led", led == all ? Tone.Good : Tone.Bad),
            string.Concat(ElectionGrid.CountStates(totals).Select(count => $", {count}")));

        VoterView.Print(printer, status, voters);
    }

    private static void PrintElections(Printer printer, ClusterStatus status, StatusSummary summary, TimeProvider clock)
    {
        if (summary.Selected is { } selected)
        {
            printer.Line($"The filter matches {Words.Number(selected)} of {CountText.Of(summary.Totals.Elections, "election")}.");
        }
        else if (summary.Rows.Count == 0)
        {
            printer.Line("No elections yet.");
        }

        if (summary.Rows.Count == 0)
        {
            return;
        }

        ElectionGrid.PrintRows(printer, summary.Rows, status, clock);
        if (summary.Omitted > 0)
        {
            printer.Line(Piece.Quiet($"… and {CountText.Of(summary.Omitted, "more election")}. Use --state, --member, --name or --all."));
        }

        if (summary.FirstSet is { } set)
        {
            printer.Line(
                NameSyntax.GroupOf(set) is null ? "Expand a partition set: " : "Expand an election group: ",
                Piece.Command($"failover status --name {ShellWords.Quote(set)}"));
        }
    }
}
