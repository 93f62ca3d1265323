namespace Failover.Cli.Commands;

internal sealed class ApproveCommand : DecisionCommand
{
    private readonly Option<string?> _candidate = Parsers.NameOption("--candidate", "Promote this member instead of the proposed one.");

    public ApproveCommand()
        : base(
            "approve",
            "Approves promotion requests. Without --request, shows the open requests and their evidence first; " +
            "each approval applies only to the revision that was shown.",
            ReasonRule.WithForce,
            new Example("approve dispatcher", "Shows the evidence, and asks for confirmation."),
            new Example("approve dispatcher --request 7 --revision 2 --yes", "Approves that revision; fails if the request has changed."),
            new Example("approve --all", "Summarizes all open requests, and approves them after one confirmation."),
            new Example("approve orders --member n1", "Approves the requests for the partitions of orders that n1 led."),
            new Example("approve --requests 7:2,8:1 --yes", "Approves request 7 at revision 2, and request 8 at revision 1."),
            new Example(
                "approve dispatcher --candidate n3 --force --reason 'n2 has a bad disk'",
                "Promotes another candidate despite an objection."))
    {
        Options.Add(_candidate);
        Change.AddForce("Promote the candidate despite objections that can be overridden.");
    }

    protected override BulkWording WordingOf(Call call)
    {
        var promotion = CandidateOf(call) is { } name ? $", and promote {name}" : "";
        var member = Selector.MemberOf(call);
        string[] empty = member is null || CandidateOf(call) is not null
            ? RequestView.DescribeNone(member)
            : [.. RequestView.DescribeNone(member), $"To promote {member}, replace --member with --candidate."];
        return BulkWording.ForRequests(count => $"Approve {count}, each at the revision shown{promotion}?", "approved", empty) with
        {
            Effect = approved => DescribeEffect(approved, call.Get(Change.DryRun)),
        };
    }

    protected override string? CandidateOf(Call call) => call.Get(_candidate);

    protected override string? OfferOf(Call call, PromotionRequest request) =>
        Change.NeedsConfirmation(call) ? ApprovalChoice.Alternative([request]) : null;

    protected override BulkStep? StepOf(Call call, ElectionStatus election)
    {
        var candidate = CandidateOf(call, election);
        if (BulkStep.Of(BulkForms.Approve, new BulkApproveBody { Candidate = candidate }, election) is not { } step)
        {
            return null;
        }

        var objection = FindObstacle(call, election, candidate);
        if (!MaySplit(call, candidate) && ApprovalChoice.WhyLeftOpen(election.Request!, candidate) is { } why)
        {
            objection ??= Conflict(election, why);
        }

        return step with { Objection = objection };
    }

    protected override void Warn(Call call, IReadOnlyList<ElectionStatus> elections)
    {
        var splits = elections.Select(election => ApprovalChoice.WhyWouldSplit(election.Request!, CandidateOf(call, election)));
        if (Change.NeedsConfirmation(call) && splits.FirstOrDefault(why => why is not null) is { } split)
        {
            call.Printer.Note(Piece.Warning($"{split}."));
        }

        var incomplete = elections.Select(election => election.Request!)
            .Count(request => ApprovalText.CountOf(request) + 1 < request.ApprovalsNeeded);
        if (elections.Count > 1 && incomplete > 0)
        {
            call.Printer.Note(Piece.Warning($"{CountText.Of(incomplete, "election")} will have no leader until another operator approves."));
        }
    }

    protected override CliException? FindObjection(Call call, ElectionStatus election, string? candidate) =>
        FindObstacle(call, election, candidate) ?? FindSplit(call, election, candidate);

    /// <summary>Only an operator who names a candidate for reviewed revisions may disagree with an earlier approval.</summary>
    private bool MaySplit(Call call, string? candidate) => candidate is not null && IsReviewed(call);

    private CliException? FindSplit(Call call, ElectionStatus election, string? candidate)
    {
        var request = election.Request!;
        if (MaySplit(call, candidate) || ApprovalChoice.WhyWouldSplit(request, candidate) is not { } why)
        {
            return null;
        }

        var (offered, chosen) = (ApprovalChoice.Offered(request), candidate ?? request.Candidate?.Member);
        return Conflict(
            election,
            $"{why}. Nothing was done.",
            $"To agree on {offered}: {call.Repeat([("--force", null), .. Pin(request.Number, request.Revision, offered)])}",
            $"To approve {chosen} anyway: {call.Repeat(Pin(request.Number, request.Revision, chosen))}");
    }

    private static CliException Conflict(ElectionStatus election, string message, params string[] next) => new(ExitCode.Conflict, message)
    {
        Outcome = OperatorOutcome.Conflict,
        Election = election.Name,
        Request = election.Request!.Number,
        Next = next,
    };

    private static CliException? FindObstacle(Call call, ElectionStatus election, string? candidate)
    {
        var request = election.Request!;
        if (election.Pause is { } pause)
        {
            var resume = VacancyView.DecisionOf(call.Printer, election);
            return Conflict(election, $"{election.Name} is paused by {pause.By.Actor}; resume it first.", resume);
        }

        if (request.Candidate is not null || candidate is not null)
        {
            return null;
        }

        if (RejectionAdvice.Of(election) is not null)
        {
            const string Message = "The request proposes no candidate, so you must name one with --candidate.";
            return NotEligible(request, Message, VacancyView.Advise(call.Printer, election));
        }

        return NotEligible(
            request,
            "There is no eligible candidate to approve.",
            $"First {ApprovalText.CandidateStep}, then approve again.",
            "Or choose one with --candidate. If the table shows '--force overrides', add --force and --reason.",
            $"See why: failover explain {call.Printer.ArgumentsOf(request.Election)}");
    }

    private static CliException NotEligible(PromotionRequest request, string message, params string[] next) =>
        new(ExitCode.Conflict, message)
        {
            Outcome = OperatorOutcome.NotEligible,
            Election = request.Election,
            Request = request.Number,
            Next = next,
        };

    protected override Plan MakePlan(Call call, string election, long request, int revision, string? candidate, string? proposed)
    {
        var shown = ElectionNames.Display(election);
        var action = (candidate ?? proposed) is { } name ? $"promote {name} in {shown}" : $"decide on {shown}";
        if (candidate is not null && proposed is not null && candidate != proposed)
        {
            action += $" (--candidate {candidate}) instead of the proposed {proposed}";
        }

        var isForced = Change.IsForced(call);
        return Plan.ForElection(
            election,
            "approve",
            new ApproveBody { Request = request, Revision = revision, Candidate = candidate, Force = isForced },
            $"Approve request {Words.Number(request)}, revision {Words.Number(revision)}: {action}{(isForced ? ", with force" : "")}?");
    }

    /// <summary>An approval has promoted if its result has a later term than the request.</summary>
    private static Piece[] DescribeEffect(IReadOnlyList<ElectionReport> approved, bool isDryRun)
    {
        var promoted = approved.Count(report => report.Term > report.Before!.Term);
        var waiting = approved.Count - promoted;
        var promotions = $" {(isDryRun ? "Would be promoted" : "Promoted")}: {Words.Number(promoted)}.";
        return waiting == 0
            ? [Piece.Good(promotions)]
            : [promotions, Piece.Bad($" Still without a leader until another operator approves: {Words.Number(waiting)}.")];
    }
}
