namespace Failover.Cli.Commands;

/// <summary>
/// A command on one election or on several. For several, it shows one summary and prompts once. Each election still gets its own command,
/// bound to the state that was shown, so one that has changed does not affect the others.
/// </summary>
internal abstract class ElectionCommand : ClusterCommand
{
    protected ElectionCommand(string name, string description, ReasonRule reasonRule, bool confirms, params Example[] examples)
        : base(name, description, reasonRule, confirms, examples)
    {
        Selector = new SelectorOptions(this, Election);
        if (!confirms)
        {
            Change.Yes.Description = "Skip the confirmation prompt for several elections.";
        }
    }

    protected Argument<string> Election { get; } = Parsers.Election();

    protected SelectorOptions Selector { get; }

    /// <summary>The options that are meaningful for one election only.</summary>
    protected virtual IEnumerable<Option> SingleOptions => [];

    /// <summary>Whether the command removes the leaders without choosing their successors.</summary>
    protected virtual bool ReleasesLeaders => false;

    protected sealed override async Task ChangeAsync(Call call, CancellationToken cancellationToken)
    {
        Selection selection;
        try
        {
            selection = await SelectAsync(call, cancellationToken);
        }
        catch (CliException error)
            when (error is { ExitCode: ExitCode.Failed, IsResponseTooLarge: false }
                && Selector.NameOf(call) is { } name
                && MakePlan(call, name) is { } plan)
        {
            // The user may have permission to operate but not to view, or the election may be known only to the coordinator so far.
            string[] hints = error.Outcome == OperatorOutcome.NotFound ? [.. error.Next.Take(1)] : [];
            await ChangeOneAsync(call, plan with { HintsIfUnknown = hints }, cancellationToken);
            return;
        }

        switch (selection)
        {
            case Selection.One one:
                await ChangeOneAsync(call, await PlanAsync(call, one.Election, cancellationToken), cancellationToken);
                break;
            case Selection.Several several:
                await ChangeSeveralAsync(call, several, cancellationToken);
                break;
        }
    }

    /// <summary>Resolves the command line to one election or to a list of elections.</summary>
    protected virtual Task<Selection> SelectAsync(Call call, CancellationToken cancellationToken) =>
        Selector.ReadAsync(call, ScopeOf(call), cancellationToken);

    /// <summary>The candidates are needed to spell a member's name, and to predict whether a released election gets a successor.</summary>
    protected StatusScope ScopeOf(Call call) =>
        Selector.ScopeOf(call) with { HasAllCandidates = ReleasesLeaders || CandidateOf(call) is not null };

    /// <summary>Prints what the user must review before the command applies to one election.</summary>
    protected virtual Task PreviewAsync(Call call, ElectionStatus election, CancellationToken cancellationToken) => Task.CompletedTask;

    /// <summary>Creates the plan for one election from its state.</summary>
    /// <exception cref="CliException">The command cannot succeed in that state.</exception>
    protected abstract Plan MakePlan(Call call, ElectionStatus election);

    /// <summary>Creates the plan from the command line alone, or returns null if that is not enough.</summary>
    protected abstract Plan? MakePlan(Call call, string election);

    protected virtual Task ChangeOneAsync(Call call, Plan plan, CancellationToken cancellationToken) =>
        ExecuteAsync(call, plan, cancellationToken);

    /// <summary>Returns the prompt and the result texts for several elections.</summary>
    protected abstract BulkWording WordingOf(Call call);

    /// <summary>Returns the step for one of several elections, or null if the command does not apply to it, which is no failure.</summary>
    protected abstract BulkStep? StepOf(Call call, ElectionStatus election);

    /// <summary>Prints what the user must review before the command applies to several elections.</summary>
    protected virtual void Summarize(Call call, IReadOnlyList<ElectionStatus> elections) => ElectionGrid.Summarize(call.Printer, elections);

    /// <summary>Returns the candidate as specified on the command line, or null.</summary>
    protected virtual string? CandidateOf(Call call) => null;

    /// <summary>Returns the specified candidate in the cluster's spelling, or null.</summary>
    protected string? CandidateOf(Call call, ElectionStatus election) =>
        CandidateOf(call) is { } typed ? KnownNames.FindMember(typed, election.Candidates.Select(candidate => candidate.Member)) : null;

    protected sealed override async Task<IReadOnlyList<string>> AdviseAsync(
        Call call, Plan plan, CliException error, CancellationToken cancellationToken)
    {
        if (await FindOutageAsync(call, cancellationToken) is { } outage)
        {
            return [outage];
        }

        try
        {
            var election = await call.GetElectionAsync(plan.Subject, cancellationToken);
            string[] candidates = [.. election.Candidates.Select(candidate => candidate.Member)];
            return CandidateOf(call, election) is { } named && !candidates.Contains(named)
                ? [Spelling.Suggest(named, candidates, "candidate")]
                : [$"Now: {ElectionView.Headline(election).Text}.", .. Advise(call, plan, error, election)];
        }
        catch (CliException)
        {
            // Report the original rejection, not the failed lookup.
            return error.Outcome == OperatorOutcome.NotFound ? [.. plan.HintsIfUnknown, "To list the elections: failover elections"] : [];
        }
    }

    /// <summary>While a command waits for the leader, every server times out although none is at fault.</summary>
    protected sealed override async Task<CliException> ExplainTimeoutAsync(
        Call call, Plan plan, CliException error, CancellationToken cancellationToken)
    {
        if (plan.Body is not (ResignBody or TargetBody) || await FindReleasingLeaderAsync(call, plan, cancellationToken) is not { } leader)
        {
            return error;
        }

        return new CliException(error.ExitCode, $"{StuckLeaderText.Describe(leader, plan.Subject)}.")
        {
            Outcome = error.Outcome,
            Key = error.Key,
            Election = plan.Subject,
            Next = [$"{StuckLeaderText.Remedy(leader)}."],
        };
    }

    /// <summary>Returns the next steps for the election's current state.</summary>
    protected virtual IReadOnlyList<string> Advise(Call call, Plan plan, CliException error, ElectionStatus election) =>
        NextStepsOf(call, election);

    /// <summary>Whether the election has a leader that one operator cannot replace, by a handover or by force.</summary>
    protected static bool NeedsSeveralOperators(ElectionStatus election) =>
        election.Leader is not null && ApprovalOverride.IsNeeded(election.Policy);

    /// <summary>Returns the steps that replace the leader of an election that <see cref="NeedsSeveralOperators"/>.</summary>
    protected IReadOnlyList<string> AdviseResignation(Call call, ElectionStatus election)
    {
        var arguments = call.Printer.ArgumentsOf(election.Name);
        var candidate = VacancyView.CandidateOption(CandidateOf(call, election));
        return
        [
            $"To replace the leader, make it resign: failover resign {arguments} --reason TEXT",
            $"Then {Words.Number(election.Policy.Approvals)} operators must each run: failover approve {arguments}{candidate}",
        ];
    }

    /// <summary>Fails before the prompt if the command needs a leader and there is none.</summary>
    protected static void RequireLeader(Call call, ElectionStatus election, string what)
    {
        if (election.Leader is null)
        {
            throw new CliException(ExitCode.Conflict, $"{election.Name} has no leader to {what}.")
            {
                Outcome = OperatorOutcome.Conflict,
                Election = election.Name,
                Next = [$"Now: {ElectionView.Headline(election).Text}.", .. NextStepsOf(call, election)],
            };
        }
    }

    private async Task<Plan> PlanAsync(Call call, ElectionStatus election, CancellationToken cancellationToken)
    {
        try
        {
            await PreviewAsync(call, election, cancellationToken);
            return MakePlan(call, election) with { Released = ReleasesLeaders && election.Leader is not null ? [election] : [] };
        }
        catch (CliException error) when (error.Outcome == OperatorOutcome.Conflict)
        {
            if (await FindOutageAsync(call, cancellationToken) is { } outage)
            {
                throw error.WithNext([outage]);
            }

            throw;
        }
    }

    private async Task ChangeSeveralAsync(Call call, Selection.Several selection, CancellationToken cancellationToken)
    {
        if (SingleOptions.FirstOrDefault(option => call.Parse.GetResult(option) is { Implicit: false }) is { } single)
        {
            throw CliException.Usage($"{single.Name} applies to one election, and cannot be combined with a selection of several.");
        }

        var wording = WordingOf(call);
        BulkStep[] applicable = [.. selection.Elections.Select(election => StepOf(call, election)).OfType<BulkStep>()];
        ElectionStatus[] elections = [.. applicable.Select(step => step.Election)];
        ElectionStatus[] released = ReleasesLeaders ? elections : [];
        if (!call.IsJson)
        {
            Preview(call, wording, selection, elections);
            ImpactReport.Predict(call.Printer, released, isDrain: false, HandOverCommandOf(call));
        }

        // The partitions of a set share one step if the command applies to the set as a whole.
        BulkStep[] steps = [.. applicable.DistinctBy(step => step.Expected.Election)];
        var count = steps.Count(step => step.Objection is null);
        var prompt = count == 0 ? "" : wording.Prompt(CountText.Of(count, wording.Noun));
        await Change.ConfirmAsync(call, prompt, isForSeveral: true, cancellationToken);

        var sender = new BulkSender(call, KeyOf(call), body => WithCommonFields(call, body));
        ElectionReport[] reports = [.. selection.Failures, .. await sender.SendAsync(steps, cancellationToken)];
        PrintResults(call, wording, reports);

        // The command may have changed the state by which the elections were selected.
        var words = Selector.WordsOf(call) with { State = null };
        BulkResultView.ThrowIfFailed(reports, wording.Verb, wording.Noun, [.. sender.Outage?.Next ?? [], wording.NextStep(words)]);
        if (!call.IsJson && !call.Get(Change.DryRun))
        {
            await ImpactReport.ReportAsync(call, released, words, cancellationToken);
        }
    }

    private void PrintResults(Call call, BulkWording wording, ElectionReport[] reports)
    {
        var isDryRun = call.Get(Change.DryRun);
        BulkResultView.Print(call.Printer, reports, wording, isDryRun);
        var hasChanged = !isDryRun && reports.Any(report => report.Outcome == OperatorOutcome.Done);
        if (hasChanged && !call.IsJson && wording.Consequence is { } consequence)
        {
            call.Printer.Line(Advice.PiecesOf(consequence));
        }
    }

    private void Preview(Call call, BulkWording wording, Selection.Several selection, ElectionStatus[] elections)
    {
        if (elections.Length > 0)
        {
            Summarize(call, elections);
            call.Printer.Line();
        }

        var skipped = selection.Elections.Count - elections.Length;
        if (skipped > 0 && wording.Skipped.Length > 0)
        {
            call.Printer.Line($"Skipped {CountText.Of(skipped, "election")}: {wording.Skipped}.");
        }
        else if (elections.Length == 0 && selection.Failures.Count == 0)
        {
            foreach (var line in wording.Empty)
            {
                call.Printer.Line(Advice.PiecesOf(line));
            }
        }

        if (wording.LaterKeys is { } describe)
        {
            foreach (var group in selection.Elections.Select(election => election.Group).OfType<string>().Distinct())
            {
                call.Printer.Line(Piece.Warning(describe(group)));
            }
        }
    }

    private static async Task<string?> FindReleasingLeaderAsync(Call call, Plan plan, CancellationToken cancellationToken)
    {
        try
        {
            if (await call.GetElectionAsync(plan.Subject, cancellationToken) is not { Outage: null, HandOver: not null } election)
            {
                return null;
            }

            // Without a coordinator, the leader may have released the election although that cannot be committed.
            var status = await call.GetStatusAsync(StatusScope.NoElections, cancellationToken);
            return status.Coordinator is null ? null : election.Leader?.Member;
        }
        catch (CliException)
        {
            // Report the original timeout, not the failed lookup.
            return null;
        }
    }

    private static string[] NextStepsOf(Call call, ElectionStatus election) =>
        VacancyView.Advise(call.Printer, election) is [_, ..] steps
            ? steps
            : [$"See why: failover explain {call.Printer.ArgumentsOf(election.Name)}"];

    /// <summary>Returns the outage, if any. It replaces other advice, because a member without a majority has stale state.</summary>
    private static async Task<string?> FindOutageAsync(Call call, CancellationToken cancellationToken)
    {
        try
        {
            return (await call.GetStatusAsync(StatusScope.NoElections, cancellationToken)).Outage;
        }
        catch (CliException)
        {
            return null;
        }
    }
}
