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

    protected override BulkStep? StepOf(Call call, ElectionStatus election)
    {
        var step = BulkStep.Of(BulkForms.Approve, new BulkApproveBody { Candidate = CandidateOf(call, election) }, election);
        return step is null ? null : step with { Objection = FindObjection(call, election.Request!) };
    }

    protected override void Warn(Call call, IReadOnlyList<ElectionStatus> elections)
    {
        var incomplete = elections.Select(election => election.Request!)
            .Count(request => ApprovalText.CountOf(request) + 1 < request.ApprovalsNeeded);
        if (elections.Count > 1 && incomplete > 0)
        {
            call.Printer.Note(Piece.Warning($"{CountText.Of(incomplete, "election")} will have no leader until another operator approves."));
        }
    }

    protected override CliException? FindObjection(Call call, PromotionRequest request)
    {
        if (request.Candidate is not null || call.Get(_candidate) is not null)
        {
            return null;
        }

        return new CliException(ExitCode.Conflict, "There is no eligible candidate to approve.")
        {
            Outcome = OperatorOutcome.NotEligible,
            Election = request.Election,
            Request = request.Number,
            Next =
            [
                $"First {ApprovalText.CandidateStep}, then approve again.",
                "Or choose one with --candidate. If the table shows '--force overrides', add --force and --reason.",
                $"See why: failover explain {call.Printer.ArgumentsOf(request.Election)}",
            ],
        };
    }

    protected override Plan MakePlan(Call call, string election, long request, int revision, string? candidate, string? proposed)
    {
        var shown = ElectionNames.Display(election);
        var action = (candidate ?? proposed) is { } name ? $"promote {name} in {shown}" : $"decide on {shown}";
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
