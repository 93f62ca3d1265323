namespace Failover.Cli.Output;

/// <summary>Prints the cluster status.</summary>
internal static class StatusView
{
    /// <summary>The assumed certificate lifetime if the member does not report a start date.</summary>
    private static readonly TimeSpan UsualLife = TimeSpan.FromDays(300);

    public static void Print(Printer printer, ClusterStatus status, TimeProvider clock)
    {
        printer.Line(
            Piece.Strong(status.ClusterId),
            $" as seen by {status.Member}: coordinator ",
            status.Coordinator is { } coordinator ? coordinator : Piece.Bad("unknown"),
            $", log index {Words.Number(status.Index)}, audit record {Words.Number(status.AuditCount)}");
        Warn(printer, status);
        WarnOfCertificate(printer, status, clock);
        printer.Line();
        Elections(printer, status.Elections, clock, isOld: status.Outage is not null);
        printer.Line();
        Members(printer, status.Members, ["CLUSTER ADDRESS", "LABELS"]);
        if (status.Outage is null)
        {
            VacancyView.Print(printer, status.Elections, clock);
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
            && CertificateLife.CountWarnings(status.CertificateBegins ?? end - UsualLife, end, clock.GetUtcNow()) > 0)
        {
            printer.Line(Piece.Warning(
                $"The certificate of {status.Member} expires at {end.UtcDateTime:yyyy-MM-dd HH:mm} UTC. " +
                "Replace its files before then, or the other members will reject it."));
        }
    }

    /// <summary>Prints the elections. <c>isOld</c> means that there is no majority, so the recorded leaders no longer lead.</summary>
    public static void Elections(Printer printer, IReadOnlyList<ElectionStatus> elections, TimeProvider clock, bool isOld = false)
    {
        if (elections.Count == 0)
        {
            printer.Line("No elections yet.");
            return;
        }

        var grid = new Grid("ELECTION", "LEADER", "TERM", "SINCE", "POLICY", "NOTE") { Spare = ["POLICY", "TERM"] };
        foreach (var election in elections)
        {
            grid.Add(
                Piece.Strong(election.Name),
                isOld ? Piece.Quiet(election.Leader is { } last ? $"none (last {last.Member})" : "none") : Leader(election),
                Words.Number(election.Term),
                Words.Ago(election.Since, clock),
                election.Policy.Name,
                ElectionView.Note(election));
        }

        printer.Grid(grid);
    }

    public static void Members(Printer printer, IReadOnlyList<MemberStatus> members, params string[] spare)
    {
        var grid = new Grid("MEMBER", "SESSION", "CLUSTER ADDRESS", "ADDRESS", "LABELS", "LEADS", "NOTE") { Spare = spare };
        foreach (var member in members)
        {
            grid.Add(
                Piece.Strong(member.Name),
                member.Session is not { } session ? Piece.Bad("none")
                    : member.Outage is null ? Piece.Good(session.ToString())
                    : Piece.Quiet($"last {session}"),
                member.ClusterAddress.Length > 0 ? member.ClusterAddress : "-",
                member.Address ?? "-",
                Words.Labels(member.Labels),
                member is { Outage: not null, Leads.Count: > 0 } ? Piece.Quiet($"last {Leads(member)}") : Leads(member),
                Note(member));
        }

        printer.Grid(grid);
    }

    private static Piece Leader(ElectionStatus election) =>
        election.Leader is not { } leader ? Piece.Bad($"vacant: {VacancyText.WhileVacant(election.Cause)}")
        : election.Outage is not null ? Piece.Warning($"unknown (last {leader.Member})")
        : Piece.Good($"{leader.Member}#{Words.Number(leader.Incarnation)}");

    private static string Leads(MemberStatus member) => member.Leads.Count switch
    {
        0 => "-",
        <= 3 => string.Join(", ", member.Leads),
        >= 100 => "100 or more",
        var count => $"{string.Join(", ", member.Leads.Take(2))} and {Words.Number(count - 2)} more",
    };

    private static Piece Note(MemberStatus member)
    {
        List<string> notes = [];
        if (member.IsJoined)
        {
            notes.Add(member.CanGetVote ? "non-voting, can become a voter" : "non-voting");
        }

        if (member.IsCoordinator)
        {
            notes.Add("coordinator");
        }

        if (member.Drained is { } by)
        {
            notes.Add($"drained by {by.Actor}{(by.Reason is null ? "" : $": {by.Reason}")}");
        }

        if (member.Unfit is { } unfit)
        {
            notes.Add($"unhealthy: {unfit}");
        }

        return new Piece(string.Join("; ", notes), member.Drained is null && member.Unfit is null ? Tone.Plain : Tone.Warning);
    }
}
