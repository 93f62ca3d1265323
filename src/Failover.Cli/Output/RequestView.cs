namespace Failover.Cli.Output;

/// <summary>Prints promotion requests.</summary>
internal static class RequestView
{
    private const int MaxReasons = 3;

    /// <summary>Lists the requests of elections that each have one.</summary>
    public static void List(Printer printer, IReadOnlyList<ElectionStatus> elections, SelectionWords selection, TimeProvider clock)
    {
        PromotionRequest[] requests = [.. elections.Select(election => election.Request!)];
        var grid = new Grid("REQUEST", "REVISION", "ELECTION", "CANDIDATE", "APPROVALS", "OPENED", "WHY")
        {
            Optional = ["REVISION", "APPROVALS", "OPENED"],
        };
        foreach (var election in elections)
        {
            var request = election.Request!;
            grid.Add(
                Piece.Strong(Words.Number(request.Number)),
                Words.Number(request.Revision),
                ElectionNames.Display(request.Election),
                Candidate(election),
                Approvals(request),
                Words.Ago(request.OpenedAt, clock),
                request.IsEscalated ? Piece.Bad($"{DisplayText.Of(request.Why)} (escalated)") : DisplayText.Of(request.Why));
        }

        printer.Grid(grid);
        PrintTimeouts(printer, elections);
        PrintNotices(printer, elections);
        printer.Line();
        if (elections.Any(election => election.Request!.Candidate is null && RejectionAdvice.Of(election) is null))
        {
            printer.Line(Piece.Warning($"If no candidate is eligible, first {ApprovalText.CandidateStep}."));
        }

        foreach (var election in elections.DistinctBy(election => election.Pause is null))
        {
            var purpose = election.Pause is null ? "Review and decide: " : "A paused election must be resumed first: ";
            printer.Line(purpose, Piece.Command(VacancyView.DecisionOf(printer, election)));
        }

        if (elections.Count(election => election.Pause is null) > 1)
        {
            var candidate = VacancyView.CandidateOption(ApprovalChoice.Alternative(requests));
            printer.Line("Approve several together: ", Piece.Command(selection.ApproveLine() + candidate));
        }
    }

    /// <summary>States that no request is selected. <paramref name="member"/> is the value of <c>--member</c>, if any.</summary>
    public static string[] DescribeNone(string? member) => member is null
        ? ["No pending promotion requests."]
        :
        [
            $"No pending promotion requests for the elections that {member} led last. --member names the previous leader.",
            "To list all requests with their proposed successors: failover requests",
        ];

    /// <summary>Prints the essential evidence of several requests. If there are many, those with the same evidence share a row.</summary>
    public static void Summarize(Printer printer, IReadOnlyList<ElectionStatus> elections, SelectionWords selection)
    {
        PromotionRequest[] requests = [.. elections.Select(election => election.Request!)];
        PrintEssentials(printer, elections);
        PrintReasons(printer, requests, selection);
        PrintTimeouts(printer, elections);
        PrintNotices(printer, elections);
    }

    private static void PrintReasons(Printer printer, PromotionRequest[] requests, SelectionWords selection)
    {
        var reasons = requests.CountBy(ApprovalText.ShortReasonOf).OrderByDescending(reason => reason.Value).ToArray();
        foreach (var (reason, count) in reasons.Take(MaxReasons))
        {
            printer.Line($"Approval needed for {CountText.Of(count, "request")}: ", Piece.Warning(reason));
        }

        if (reasons.Length > MaxReasons)
        {
            printer.Line(
                $"… and {CountText.Of(reasons.Length - MaxReasons, "more reason")}. To list them: ",
                Piece.Command($"{selection.CommandLine("requests")} --all"));
        }
    }

    private static void PrintTimeouts(Printer printer, IReadOnlyList<ElectionStatus> elections)
    {
        var timeouts = elections.Select(election => PolicyView.DescribeTimeout(election.Policy)).OfType<string>();
        foreach (var (timeout, count) in timeouts.CountBy(timeout => timeout))
        {
            printer.Line($"Timeout for {CountText.Of(count, "request")}: ", Piece.Warning(timeout));
        }
    }

    private static void PrintNotices(Printer printer, IReadOnlyList<ElectionStatus> elections)
    {
        foreach (var sentence in ApprovalText.DescribeVoided([.. elections.Select(election => election.Request!)]))
        {
            printer.Line(Piece.Warning(sentence));
        }

        if (ApprovalChoice.DescribeSplits(elections) is { } splits)
        {
            printer.Line(Piece.Warning(splits));
        }
    }

    private static void PrintEssentials(Printer printer, IReadOnlyList<ElectionStatus> elections)
    {
        string[] columns = ["CANDIDATE", "APPROVALS", "PREVIOUS LEADER"];
        if (elections.Count > GroupedGrid.MaxRows)
        {
            GroupedGrid.Print(printer, columns, elections.Select(election => (election.Name, Essentials(election))));
            return;
        }

        var grid = new Grid(["ELECTION", "REQUEST", "REVISION", .. columns]) { Optional = ["APPROVALS"] };
        foreach (var election in elections)
        {
            var request = election.Request!;
            Piece[] identity = [Piece.Election(request.Election), Words.Number(request.Number), Words.Number(request.Revision)];
            grid.Add([.. identity, .. Essentials(election)]);
        }

        printer.Grid(grid);
    }

    private static Piece[] Essentials(ElectionStatus election)
    {
        var request = election.Request!;
        return
        [
            Candidate(election),
            request.IsEscalated ? Piece.Bad($"{Approvals(request)} (escalated)") : Approvals(request),
            PreviousLeader(request.Evidence),
        ];
    }

    private static Piece Candidate(ElectionStatus election)
    {
        var request = election.Request!;
        if (request.Candidate is not { } candidate)
        {
            return Piece.Bad(RejectionAdvice.Of(election) is null ? "none eligible" : "rejected or timed out");
        }

        return ApprovalText.FailedTermOf(request) is null ? candidate.ToString() : Piece.Warning($"{candidate} (failed before)");
    }

    private static string Proposal(ElectionStatus election, PromotionRequest request)
    {
        var name = ElectionNames.Display(request.Election);
        if (request.Candidate is not { } candidate)
        {
            return RejectionAdvice.Of(election) is null
                ? $": {name} has no eligible candidate"
                : $": {name} has only rejected or timed-out candidates";
        }

        var term = request.Term == 0 ? "as its first leader" : $"in term {Words.Number(request.Term + 1)}";
        return $": promote {candidate} in {name}, {term}";
    }

    private static Piece PreviousLeader(Evidence evidence)
    {
        if (evidence.OldLeader is not { } old)
        {
            return "none";
        }

        if (!evidence.LeaseHasRunOut)
        {
            return Piece.Bad($"{old}: {CanAct(evidence).Text}");
        }

        return $"{old}: {VacancyText.WhileVacant(evidence.Cause)}; its address {Describe(evidence.OldLeaderAddress)}";
    }

    private static string AddressNote(Evidence evidence)
    {
        if (evidence.OldLeader is null)
        {
            return "";
        }

        return evidence.IsOldLeaderReplaced
            ? "; its process has exited, and a new one at its address is about to join"
            : $"; its address {Describe(evidence.OldLeaderAddress)}";
    }

    /// <summary>Prints a request with all its evidence.</summary>
    public static void Print(Printer printer, ElectionStatus election, PromotionRequest request, TimeProvider clock)
    {
        printer.Line(Piece.Bad($"{ElectionView.Vacancy(election, clock)}."));
        printer.Line(
            Piece.Strong($"Request {Words.Number(request.Number)}, revision {Words.Number(request.Revision)}"),
            Proposal(election, request));
        printer.Line(
            $"opened {Words.Time(request.OpenedAt)} ({Words.Ago(request.OpenedAt, clock)}), revised {Words.Time(request.RevisedAt)}; " +
            $"approvals: {CountByCandidate(request)}");
        printer.Line("approval needed: ", DisplayText.Of(request.Why));
        if (PolicyView.DescribeTimeout(election.Policy) is { } timeout)
        {
            printer.Line("timeout: ", Piece.Warning(timeout));
        }

        if (request.IsEscalated || request.IsTimedOut)
        {
            printer.Line(
                Piece.Bad(request.IsTimedOut ? "Timed out: the policy now promotes." : "Escalated: no decision in time."));
        }

        foreach (var approval in request.Approvals)
        {
            printer.Line(
                $"approved for {approval.Candidate} by {approval.By.Actor}, " +
                $"{Words.Time(approval.At)}{(approval.By.Reason is null ? "" : $": {approval.By.Reason}")}");
        }

        PrintNotices(printer, [election]);
        printer.Line();
        printer.Line("cause of the vacancy: ", election.WhyVacant ?? VacancyText.WhileVacant(request.Evidence.Cause));
        Print(printer, request.Evidence, election.PassedOver);
    }

    private static void Print(Printer printer, Evidence evidence, IReadOnlyList<PassedOver> passedOver)
    {
        printer.Line($"previous leader ({evidence.OldLeader?.ToString() ?? "none"}): ", CanAct(evidence), AddressNote(evidence));
        foreach (var probe in evidence.Sightings)
        {
            printer.Line($"  seen from {probe.By}: its address {Describe(probe.Address)}{LastContact(evidence, probe)}");
        }

        printer.Line(
            evidence.Members == 1
                ? "majority: the only voter is connected; "
                : $"majority: {Words.Number(evidence.Connected)} of {Words.Number(evidence.Members)} members are connected, " +
                    $"{Words.Number(evidence.Quorum)} are needed; ",
            evidence.QuorumMargin > 0 ? $"{Words.Number(evidence.QuorumMargin)} more can fail" : Piece.Warning("no more can fail"));
        printer.Line();
        printer.Line("candidates as of this revision; 'failover explain' shows the current ones");
        ElectionView.Candidates(printer, evidence.Candidates, passedOver);
        if (evidence.RecentPromotions.Count > 0)
        {
            printer.Line();
            ElectionView.History(printer, evidence.RecentPromotions);
        }
    }

    /// <summary>
    /// Green only if the process is known to have stopped the work. A frozen process can resume a write after its lease has expired, and
    /// it can also be the one that opens a new session. The dashboard applies the same rule.
    /// </summary>
    private static Piece CanAct(Evidence evidence) => evidence switch
    {
        { LeaseHasRunOut: false } => Piece.Bad("may still be active; its lease has not expired"),
        { Cause: VacancyCause.HandedOver or VacancyCause.Resigned or VacancyCause.Unhealthy or VacancyCause.ServiceFailed } =>
            Piece.Good("inactive, has released the leadership"),
        { Cause: VacancyCause.CrashConfirmed or VacancyCause.Goodbye } or { IsOldLeaderReplaced: true } =>
            Piece.Good("inactive, its leadership has ended"),
        { OldLeader: null } => "inactive",
        _ => "its leadership has ended, but a late write is possible",
    };

    /// <summary>
    /// Only the coordinator is in regular contact with the members, so another member's time would be that of an old probe.
    /// </summary>
    private static string LastContact(Evidence evidence, Sighting probe)
    {
        var coordinator = evidence.Candidates.FirstOrDefault(candidate => candidate.IsCoordinator);
        var mayBeCoordinator = coordinator is null || coordinator.Member == probe.By;
        return mayBeCoordinator && probe.HeardMsAgo is { } ago ? $", last contact {DisplayText.Duration(ago)} earlier" : "";
    }

    private static string Describe(Reachability reachability) => reachability switch
    {
        Reachability.Answers => "responds",
        Reachability.Refuses => "refuses connections",
        Reachability.Silent => "does not respond",
        _ => "was not probed",
    };

    private static string Approvals(PromotionRequest request) =>
        request.Approvals.Count == 0 ? Count(request) : $"{Count(request)} ({string.Join(", ", ApprovalText.ApproversOf(request))})";

    private static string CountByCandidate(PromotionRequest request)
    {
        var counts = request.Approvals.CountBy(approval => approval.Candidate)
            .Select(count => $"{Words.Number(count.Value)} of {Words.Number(request.ApprovalsNeeded)} for {count.Key}");
        return request.Approvals.Count == 0 ? Count(request) : string.Join(", ", counts);
    }

    private static string Count(PromotionRequest request) =>
        $"{Words.Number(ApprovalText.CountOf(request))} of {Words.Number(request.ApprovalsNeeded)}";
}
