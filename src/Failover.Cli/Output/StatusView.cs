namespace Failover.Cli.Output;

/// <summary>Prints the cluster status.</summary>
internal static class StatusView
{
    private const int MaxElections = 20;
    private const int MaxMembers = 10;

    /// <summary>The assumed certificate lifetime if the member does not report a start date.</summary>
    private static readonly TimeSpan AssumedLifetime = TimeSpan.FromDays(300);

    /// <summary>Prints the totals, and then the elections and members that need attention most.</summary>
    /// <remarks>If no filter has selected elections, each partition set and election group is one row.</remarks>
    public static void Print(
        Printer printer, ClusterStatus status, TimeProvider clock, IReadOnlyList<ElectionStatus>? selected = null, bool showsAll = false)
    {
        printer.Line(
            Piece.Strong(status.ClusterId),
            $" as seen by {status.Member}: coordinator ",
            status.Coordinator is { } coordinator ? coordinator : Piece.Bad("unknown"),
            $", log index {Words.Number(status.Index)}, audit record {Words.Number(status.AuditCount)}");
        PrintTotals(printer, status);
        Warn(printer, status);
        WarnOfCertificate(printer, status, clock);
        foreach (var warning in RegistrationWarnings.Of(status))
        {
            printer.Line(Piece.Warning(warning));
        }

        var elections = selected ?? status.Elections;
        var vacancies = elections.Count(election => election.Leader is null);
        if (vacancies > 1)
        {
            VacancyView.Summarize(printer, status with { Elections = elections });
        }

        printer.Line();
        PrintElections(printer, status, clock, selected, showsAll);
        if (selected is null)
        {
            printer.Line();
            MemberView.Print(printer, status, showsAll ? int.MaxValue : MaxMembers, "CLUSTER ADDRESS", "LABELS");
        }

        if (status.Outage is null && (showsAll || vacancies <= VacancyView.MaxListed))
        {
            VacancyView.Print(printer, elections.OrderBy(ElectionGrid.Rank), clock);
        }
    }

    /// <summary>Reports an outage, if there is one; on standard error if standard output is for programs.</summary>
    public static void Warn(Printer printer, ClusterStatus status, bool isOutputData = false)
    {
        Piece[] warning = status.Outage is { } outage ? [Piece.Bad(outage), " The last known state follows."]
            : !status.HasSession ? [Piece.Warning(OutageText.Of(status.Member, cause: null))]
            : [];
        if (warning.Length == 0)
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
        if (status.CertificateExpires is { } end
            && CertificateLife.CountWarnings(status.CertificateBegins ?? end - AssumedLifetime, end, clock.GetUtcNow()) > 0)
        {
            printer.Line(Piece.Warning(
                $"The certificate of {status.Member} expires at {end.UtcDateTime:yyyy-MM-dd HH:mm} UTC. " +
                "Replace its files before then, or the other members will reject it."));
        }
    }

    private static void PrintTotals(Printer printer, ClusterStatus status)
    {
        if (status.Voters is not { } voters)
        {
            return;
        }

        var (all, led) = (status.Elections.Count, status.Elections.Count(election => election.Leader is not null));
        printer.Line(
            "Elections: ",
            new Piece($"{Words.Number(led)} of {Words.Number(all)} led", led == all ? Tone.Good : Tone.Bad),
            string.Concat(ElectionGrid.CountStates(status.Elections).Select(count => $", {count}")));

        VoterView.Print(printer, status, voters);
    }

    private static void PrintElections(
        Printer printer, ClusterStatus status, TimeProvider clock, IReadOnlyList<ElectionStatus>? selected, bool showsAll)
    {
        var elections = selected ?? status.Elections;
        if (selected is not null)
        {
            printer.Line($"The filter matches {Words.Number(selected.Count)} of {CountText.Of(status.Elections.Count, "election")}.");
        }
        else if (elections.Count == 0)
        {
            printer.Line("No elections yet.");
        }

        if (elections.Count == 0)
        {
            return;
        }

        var groupsSets = selected is null && !showsAll;
        var omitted = ElectionGrid.PrintWorstFirst(
            printer, elections, clock, isOutage: status.Outage is not null, groupsSets, showsAll ? int.MaxValue : MaxElections);
        if (omitted > 0)
        {
            printer.Line(Piece.Quiet($"… and {CountText.Of(omitted, "more election")}. Use --state, --member, --name or --all."));
        }

        if (groupsSets && elections.FirstOrDefault(election => ElectionSets.NameOf(election) is not null) is { } first)
        {
            printer.Line(
                first.Group is null ? "Expand a partition set: " : "Expand an election group: ",
                Piece.Command($"failover status --name {ShellWords.Quote(ElectionSets.NameOf(first)!)}"));
        }
    }
}
