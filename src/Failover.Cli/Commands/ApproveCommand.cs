namespace Failover.Cli.Commands;

internal sealed class ApproveCommand : DecisionCommand
{
    private readonly Option<string?> _candidate = Parsers.NameOption("--candidate", "Promote this member instead of the proposed one.");

    private readonly RequestSelection _selection;

    public ApproveCommand()
        : base(
            "approve",
            "Approves a promotion request. Without --request, shows the open request and its evidence first; " +
            "the approval applies only to the revision that was shown. With --all, --name, --member or --requests, approves several.",
            ReasonRule.WithForce,
            new Example("approve dispatcher", "Shows the evidence, and asks for confirmation."),
            new Example("approve dispatcher --request 7 --revision 2 --yes", "Approves that revision; fails if the request has changed."),
            new Example("approve --all", "Lists all open requests, and approves the listed revisions after one confirmation."),
            new Example("approve --requests 7:2,8:1 --yes", "Approves request 7 at revision 2, and request 8 at revision 1."),
            new Example(
                "approve dispatcher --candidate n3 --force --reason 'n2 has a bad disk'",
                "Promotes another candidate despite an objection."))
    {
        Options.Add(_candidate);
        Options.Add(Force = ForceOption("Promote the candidate despite objections that can be overridden."));
        _selection = new RequestSelection(this);
    }

    protected override Task ChangeAsync(Call call, CancellationToken cancellationToken) =>
        _selection.IsSet(call) ? ApproveSeveralAsync(call, cancellationToken) : base.ChangeAsync(call, cancellationToken);

    protected override string? CandidateOf(Call call) => call.Get(_candidate);

    protected override void Check(Call call, ElectionStatus election, PromotionRequest request)
    {
        if (request.Candidate is null && call.Get(_candidate) is null)
        {
            throw new CliException(ExitCode.Conflict, "There is no eligible candidate to approve.")
            {
                Outcome = OperatorOutcome.NotEligible,
                Election = request.Election,
                Request = request.Number,
                Next =
                [
                    "Choose one with --candidate. If the table shows '--force overrides', add --force and --reason.",
                    $"See why: failover explain {ShellWords.Quote(request.Election)}",
                ],
            };
        }
    }

    protected override Plan MakePlan(Call call, string election, long request, int revision, string? candidate, string? proposed)
    {
        var whom = (candidate ?? proposed) is { } name ? $"promote {name} in {election}" : $"decide on {election}";
        return Plan.ForElection(
            election,
            "approve",
            new ApproveBody { Request = request, Revision = revision, Candidate = candidate, Force = IsForced(call) },
            $"Approve request {Words.Number(request)}, revision {Words.Number(revision)}: {whom}{(IsForced(call) ? ", with force" : "")}?");
    }

    private async Task ApproveSeveralAsync(Call call, CancellationToken cancellationToken)
    {
        if (call.Get(Election).Length > 0 || Given(call) is not null || CandidateOf(call) is not null || IsForced(call))
        {
            throw CliException.Usage(
                "--all, --name, --member and --requests cannot be combined with an election, --request, --candidate or --force.",
                "To approve several elections by name: failover approve --name orders,billing");
        }

        var status = await call.GetStatusAsync(cancellationToken);
        if (!status.HasSession)
        {
            throw new CliException(ExitCode.Unreachable, OutageText.Of(status.Member, status.Outage))
            {
                Outcome = OperatorOutcome.Unavailable,
            };
        }

        var (requests, changed) = _selection.Select(call, status);
        if (requests.Count > 0 && !call.IsJson)
        {
            RequestView.Summarize(call.Printer, requests);
            call.Printer.Line();
        }

        var approvable = requests.Count(request => request.Candidate is not null);
        var prompt = approvable == 0 ? "" : $"Approve {CountText.Of(approvable, "request")}, each at the revision shown?";
        await ConfirmAsync(call, prompt, cancellationToken);
        await new BulkApproval(call, Complete(call, new PlainBody()), KeyOf(call)).RunAsync(requests, changed, cancellationToken);
    }
}
