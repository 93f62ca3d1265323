namespace Failover.Cli.Commands;

/// <summary>
/// Approves or rejects a promotion request. It sends the revision that the operator saw, so that the command fails if the evidence has
/// changed since.
/// </summary>
internal abstract class DecisionCommand : ElectionCommand
{
    private readonly Option<long?> _request = Parsers.Number(
        "--request", "The request number; requires --revision. Default: the open request, which is shown first.", 1);
    private readonly Option<int?> _revision = Parsers.Count("--revision", "The revision that you reviewed.", 1, int.MaxValue);

    protected DecisionCommand(string name, string description, ReasonRule reasonRule, params Example[] examples)
        : base(name, description, reasonRule, confirms: true, examples)
    {
        Options.Add(_request);
        Options.Add(_revision);
        Validators.Add(result =>
        {
            if (result.GetResult(_request) is null != result.GetResult(_revision) is null)
            {
                result.AddError("--request and --revision must be used together. Omit both to see the open request first.");
            }
        });
    }

    protected sealed override Plan MakePlan(Call call, ElectionStatus election)
    {
        var candidate = CandidateOf(call, election);
        if (Given(call) is var (number, revision))
        {
            return Pinned(call, election.Name, number, revision, candidate);
        }

        if (election.Request is not { } request)
        {
            throw new CliException(ExitCode.Conflict, $"{election.Name} has no open promotion request.")
            {
                Outcome = OperatorOutcome.Conflict,
                Election = election.Name,
                Next =
                [
                    $"Now: {ElectionView.Headline(election).Text}.",
                    .. VacancyView.NextStep(election) is { } next ? [next] : Array.Empty<string>(),
                ],
            };
        }

        Show(call, election, request);
        Check(call, election, request);
        return Pinned(call, election.Name, request.Number, request.Revision, candidate, request.Candidate?.Member);
    }

    protected sealed override Plan? MakePlan(Call call, string election) =>
        Given(call) is var (number, revision) ? Pinned(call, election, number, revision, CandidateOf(call)) : null;

    protected sealed override IReadOnlyList<string> Advise(Call call, CliException error, ElectionStatus election)
    {
        if (error.Outcome != OperatorOutcome.Stale || election.Request is not { } request)
        {
            return base.Advise(call, error, election);
        }

        Show(call, election, request);
        return
        [
            $"Request {Words.Number(request.Number)} is now at revision {Words.Number(request.Revision)}. Review its evidence. " +
            "To repeat your decision:",
            call.Repeat([.. Pin(request.Number, request.Revision)]),
        ];
    }

    /// <summary>Fails early with better advice than the cluster would give, and prints warnings before the prompt.</summary>
    protected virtual void Check(Call call, ElectionStatus election, PromotionRequest request)
    {
    }

    /// <summary>Creates the plan for one revision of a request.</summary>
    /// <remarks><c>candidate</c> is the operator's choice, if any. <c>proposed</c> is null if the request was not looked up.</remarks>
    protected abstract Plan MakePlan(Call call, string election, long request, int revision, string? candidate, string? proposed);

    private static (string Option, string? Value)[] Pin(long request, int revision) =>
        [("--request", Words.Number(request)), ("--revision", Words.Number(revision))];

    protected (long Request, int Revision)? Given(Call call) =>
        call.Get(_request) is { } number && call.Get(_revision) is { } revision ? (number, revision) : null;

    private Plan Pinned(Call call, string election, long number, int revision, string? candidate, string? proposed = null) =>
        MakePlan(call, election, number, revision, candidate, proposed) with { Pins = Pin(number, revision) };

    private static void Show(Call call, ElectionStatus election, PromotionRequest request)
    {
        if (!call.IsJson)
        {
            RequestView.Print(call.Printer, election, request, call.Clock);
            call.Printer.Line();
        }
    }
}
