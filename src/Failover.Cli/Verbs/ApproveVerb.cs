namespace Failover.Cli.Verbs;

internal sealed class ApproveVerb : DecisionVerb
{
    private readonly Option<string?> _candidate = Parsers.NameOption("--candidate", "Promote this member instead of the proposed one.");

    public ApproveVerb()
        : base(
            "approve",
            "Approves a promotion request. Without --request, shows the open request and its evidence first; " +
            "the approval applies only to the revision that was shown.",
            ReasonRule.WithForce,
            new Example("approve dispatcher", "Shows the evidence, and asks for confirmation."),
            new Example("approve dispatcher --request 7 --revision 2 --yes", "Approves that revision; fails if the request has changed."),
            new Example(
                "approve dispatcher --candidate n3 --force --reason 'n2 has a bad disk'",
                "Promotes another candidate despite an objection."))
    {
        Options.Add(_candidate);
        Options.Add(Force = ForceOption("Promote the candidate despite objections that can be overridden."));
    }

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
            new ActBody { Request = request, Revision = revision, Candidate = candidate },
            $"Approve request {Words.Number(request)}, revision {Words.Number(revision)}: {whom}{(IsForced(call) ? ", with force" : "")}?");
    }
}
