namespace Failover.Cli.Output;

/// <summary>Prints one election.</summary>
internal static class ElectionView
{
    /// <summary>Summarizes any failing work, open request, handover, pause or pending policy change.</summary>
    public static Piece Note(ElectionStatus election)
    {
        List<string> notes = [];
        if (FailingWorkText.FailureOf(election) is not null)
        {
            notes.Add("keeps failing");
        }

        if (election.RepeatedLoss is not null)
        {
            notes.Add("keeps losing its leader");
        }

        if (election.Request is { } request)
        {
            var lacksCandidate = request.Candidate is null && RejectionAdvice.Of(election) is null;
            var awaited = lacksCandidate ? "a candidate and then approval" : "approval";
            notes.Add($"request {Words.Number(request.Number)} awaits {awaited}{ApprovalText.ProgressSuffix([request])}");
        }

        if (election.HandOver is { } handOver)
        {
            notes.Add(
                handOver.IsResignation
                    ? $"{handOver.From} is resigning"
                    : $"handover from {handOver.From} to {handOver.Target ?? "the best candidate"}");
        }

        if (election.Pause is { } pause)
        {
            notes.Add($"paused by {pause.By.Actor}{(pause.By.Reason is null ? "" : $": {pause.By.Reason}")}");
        }

        if (PolicyView.Configured(election) is { } configured)
        {
            notes.Add(election.IsPolicySetByOperator ? $"{configured}; overridden by an operator" : configured);
        }

        return Piece.Warning(string.Join("; ", notes));
    }

    /// <summary>Prints the election. The ranking is the coordinator's list of its candidates, if that is known.</summary>
    public static void Print(Printer printer, ElectionStatus election, TimeProvider clock, IReadOnlyList<CandidateReport>? ranking = null)
    {
        printer.Line(
            Piece.Election(election.Name),
            ": ",
            Headline(election),
            $", since {Words.Time(VacancyTime.Since(election))} ({Words.Ago(VacancyTime.Since(election), clock)})");
        if (ElectionNames.Display(election.Name) != election.Name)
        {
            printer.Line("stored name: ", Piece.Command(ShellWords.Quote(election.Name)));
        }

        printer.Line("policy: ", PolicyView.Describe(election.Policy));
        if (Note(election) is { Text.Length: > 0 } note)
        {
            printer.Line("now: ", note);
        }

        if (FailingWorkText.FailureOf(election) is { Error: { } error })
        {
            printer.Line("last error: ", Piece.Warning(error));
        }

        if (election.RepeatedLoss is { } loss)
        {
            printer.Line("last lost leader: ", Piece.Warning($"{loss.Member} ({VacancyText.WhileVacant(loss.Cause, loss.Error)})"));
        }

        foreach (var quarantine in election.Quarantined)
        {
            printer.Line(
                "quarantined: ",
                Piece.Warning($"{quarantine.Member}, {VacancyText.Of(quarantine.Cause)}, {Words.Milliseconds(quarantine.DurationMs)}"));
        }

        foreach (var passed in election.PassedOver)
        {
            printer.Line("skipped: ", Piece.Warning($"{passed.Session}, {DisplayText.Of(passed.Reason)}"));
        }

        printer.Line();
        if (ranking is null && election.Candidates.Count > 0)
        {
            UnrankedCandidates(printer, election);
        }
        else
        {
            Candidates(printer, ranking ?? [], election.PassedOver);
        }

        if (election.History.Count > 0)
        {
            printer.Line();
            History(printer, election.History);
        }

        if (election.Outage is null)
        {
            VacancyView.Print(printer, [election], clock);
        }
    }

    /// <summary>States how long the election has had no leader.</summary>
    public static string Vacancy(ElectionStatus election, TimeProvider clock) =>
        $"{ElectionNames.Display(election.Name)} has had no leader for {Words.VacantFor(election, clock)}";

    /// <summary>States the leader, or the cause of the vacancy.</summary>
    public static Piece Headline(ElectionStatus election) => election switch
    {
        { Leader: { } last, Outage: not null } =>
            Piece.Bad($"no confirmed leader; the last known was {last.Member}, in term {Words.Number(election.Term)}"),
        { Leader: { } leader } =>
            Piece.Good($"{leader.Member}#{Words.Number(leader.Incarnation)} leads in term {Words.Number(election.Term)}"),
        _ => Piece.Bad($"no leader ({VacancyText.WhileVacant(election.Cause)}); the last term was {Words.Number(election.Term)}"),
    };

    /// <summary>Prints the candidates with any objections, including those that were rejected or timed out during this vacancy.</summary>
    public static void Candidates(Printer printer, IReadOnlyList<CandidateReport> candidates, IReadOnlyList<PassedOver> passedOver)
    {
        if (candidates.Count == 0)
        {
            printer.Line("No candidates.");
            return;
        }

        var grid = new Grid("CANDIDATE", "RANK", "SESSION", "PRIORITY", "POSITION", "LEADS", "LABELS", "OBJECTION")
        {
            Optional = ["SESSION", "LABELS", "PRIORITY", "LEADS"],
        };
        foreach (var candidate in candidates)
        {
            grid.Add(
                Piece.Strong(candidate.Member),
                candidate.Rank is { } rank ? Piece.Good(Words.Number(rank)) : "-",
                Words.Session(candidate.Session),
                Words.Number(candidate.Priority),
                Words.Number(candidate.Position),
                Words.Number(candidate.Leaderships),
                Words.Labels(candidate.Labels),
                Objection(candidate, passedOver));
        }

        printer.Grid(grid);
    }

    public static void History(Printer printer, IReadOnlyList<TermRecord> history)
    {
        var grid = new Grid("TERM", "LEADER", "FROM", "AFTER", "VACANT BEFORE") { Optional = ["FROM"] };
        foreach (var term in history)
        {
            grid.Add(
                Words.Number(term.Term),
                term.Leader.ToString(),
                Words.Time(term.At),
                VacancyText.Before(term.Cause, term.VacantMs),
                Words.VacantBefore(term));
        }

        printer.Grid(grid);
    }

    /// <summary>Omits the columns that a status lacks, because only the coordinator knows them.</summary>
    private static void UnrankedCandidates(Printer printer, ElectionStatus election)
    {
        var grid = new Grid("CANDIDATE", "SESSION", "PRIORITY", "LABELS", "OBJECTION") { Optional = ["SESSION", "LABELS", "PRIORITY"] };
        foreach (var candidate in election.Candidates)
        {
            grid.Add(
                Piece.Strong(candidate.Member),
                Words.Session(candidate.Session),
                Words.Number(candidate.Priority),
                Words.Labels(candidate.Labels),
                Objection(candidate, election.PassedOver));
        }

        printer.Grid(grid);
    }

    private static Piece Objection(CandidateReport candidate, IReadOnlyList<PassedOver> passedOver)
    {
        var rejected = passedOver.FirstOrDefault(passed => passed.Session == candidate.Session)?.Reason;
        return (candidate with { Excluded = DisplayText.Of(candidate.Excluded) }) switch
        {
            { Excluded: { } why, Rank: not null } => Piece.Warning(why),
            { Excluded: { } why, CanForce: true } => Piece.Warning($"{why} (--force overrides)"),
            { Excluded: { } why } => Piece.Bad(why),
            _ when rejected is not null => Piece.Warning(DisplayText.Of(rejected)),
            { IsCoordinator: true } => Piece.Quiet("coordinator; others are preferred"),
            _ => "",
        };
    }
}
