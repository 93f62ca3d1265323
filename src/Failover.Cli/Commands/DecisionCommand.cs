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
    private readonly Option<bool> _all = new("--all") { Description = "Decide on all open requests." };
    private readonly PinnedRequests _pinned;

    protected DecisionCommand(string name, string description, ReasonRule reasonRule, params Example[] examples)
        : base(name, description, reasonRule, confirms: true, examples)
    {
        Options.Add(_request);
        Options.Add(_revision);
        Options.Add(_all);
        _pinned = new PinnedRequests(this);
        Validators.Add(result =>
        {
            var hasRequest = result.GetResult(_request) is not null;
            var hasRevision = result.GetResult(_revision) is not null;
            if (hasRequest != hasRevision)
            {
                result.AddError("--request and --revision must be used together. Omit both to see the open request first.");
            }
        });
    }

    protected sealed override IEnumerable<Option> SingleOptions => Change.Force is { } force ? [_request, force] : [_request];

    protected sealed override async Task<Selection> SelectAsync(Call call, CancellationToken cancellationToken)
    {
        var scope = ScopeOf(call).InState("awaiting-approval");
        if (_pinned.IsSet(call))
        {
            if (call.Get(_all) || Selector.IsSet(call))
            {
                throw CliException.Usage("--requests cannot be combined with an election, --all, --name, --member or --state.");
            }

            return _pinned.Select(call, await call.GetCurrentStatusAsync(scope, cancellationToken));
        }

        if (!call.Get(_all))
        {
            return await Selector.ReadAsync(call, scope, cancellationToken);
        }

        if (call.Get(Election).Length > 0)
        {
            throw CliException.Usage("--all cannot be combined with an election.");
        }

        var status = await call.GetCurrentStatusAsync(scope, cancellationToken);
        return new Selection.Several(status, Selector.Select(call, status));
    }

    protected sealed override void Summarize(Call call, IReadOnlyList<ElectionStatus> elections)
    {
        RequestView.Summarize(call.Printer, elections, Selector.WordsOf(call));
        Warn(call, elections);
    }

    protected sealed override Task PreviewAsync(Call call, ElectionStatus election, CancellationToken cancellationToken)
    {
        if (GivenRevision(call) is null && election.Request is { } request)
        {
            Show(call, election, request);
            Warn(call, [election]);
        }

        return Task.CompletedTask;
    }

    protected sealed override Plan MakePlan(Call call, ElectionStatus election)
    {
        var candidate = CandidateOf(call, election);
        if (GivenRevision(call) is { } given)
        {
            return MakePinnedPlan(call, election.Name, given.Number, given.Revision, candidate);
        }

        if (election.Request is not { } request)
        {
            throw new CliException(ExitCode.Conflict, $"{election.Name} has no open promotion request.")
            {
                Outcome = OperatorOutcome.Conflict,
                Election = election.Name,
                Next = [$"Now: {ElectionView.Headline(election).Text}.", .. VacancyView.Advise(call.Printer, election)],
            };
        }

        candidate ??= OfferOf(call, request);
        if (FindObjection(call, election, candidate) is { } objection)
        {
            throw objection;
        }

        return MakePinnedPlan(call, election.Name, request.Number, request.Revision, candidate, request.Candidate?.Member);
    }

    protected sealed override Plan? MakePlan(Call call, string election) =>
        GivenRevision(call) is { } given ? MakePinnedPlan(call, election, given.Number, given.Revision, CandidateOf(call)) : null;

    protected sealed override IReadOnlyList<string> Advise(Call call, Plan plan, CliException error, ElectionStatus election)
    {
        if (error.Outcome != OperatorOutcome.Stale || election.Request is not { } request)
        {
            return base.Advise(call, plan, error, election);
        }

        Show(call, election, request);
        return
        [
            $"Request {Words.Number(request.Number)} is now at revision {Words.Number(request.Revision)}. Review its evidence. " +
            "To repeat your decision:",
            call.Repeat([.. Pin(request.Number, request.Revision, (plan.Body as ApproveBody)?.Candidate)]),
        ];
    }

    /// <summary>Returns an error with better advice than the cluster would give, or null.</summary>
    protected virtual CliException? FindObjection(Call call, ElectionStatus election, string? candidate) => null;

    /// <summary>Returns the candidate that the prompt offers instead of the proposed one, or null.</summary>
    protected virtual string? OfferOf(Call call, PromotionRequest request) => null;

    /// <summary>Whether the operator reviews the requests at a prompt, or has listed their revisions.</summary>
    protected bool IsReviewed(Call call) => Change.NeedsConfirmation(call) || _pinned.IsSet(call);

    /// <summary>Prints warnings before the prompt. Each election has an open request.</summary>
    protected virtual void Warn(Call call, IReadOnlyList<ElectionStatus> elections)
    {
    }

    /// <summary>Creates the plan for one revision of a request.</summary>
    /// <remarks><c>candidate</c> is the operator's choice, if any. <c>proposed</c> is null if the request was not looked up.</remarks>
    protected abstract Plan MakePlan(Call call, string election, long request, int revision, string? candidate, string? proposed);

    protected static (string Option, string? Value)[] Pin(long request, int revision, string? candidate) =>
        [("--candidate", candidate), ("--request", Words.Number(request)), ("--revision", Words.Number(revision))];

    /// <summary>Returns the revision that <c>--request</c> and <c>--revision</c> name, or null if they are omitted.</summary>
    private RequestRevision? GivenRevision(Call call) =>
        call.Get(_request) is { } number && call.Get(_revision) is { } revision ? new RequestRevision(number, revision) : null;

    private Plan MakePinnedPlan(Call call, string election, long number, int revision, string? candidate, string? proposed = null) =>
        MakePlan(call, election, number, revision, candidate, proposed) with { Pins = Pin(number, revision, candidate) };

    private static void Show(Call call, ElectionStatus election, PromotionRequest request)
    {
        if (!call.IsJson)
        {
            RequestView.Print(call.Printer, election, request, call.Clock);
            call.Printer.Line();
        }
    }
}
