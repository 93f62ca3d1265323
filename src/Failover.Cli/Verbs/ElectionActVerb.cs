namespace Failover.Cli.Verbs;

/// <summary>A command about an election. It looks at the election before and, after a refusal, again, and says what is so now.</summary>
internal abstract class ElectionActVerb : ActVerb
{
    protected ElectionActVerb(string name, string description, ReasonRule reasonRule, bool asks, params Example[] examples)
        : base(name, description, reasonRule, asks, examples)
    {
        Arguments.Add(Election);
    }

    protected Argument<string> Election { get; } = Parsers.Election();

    /// <summary>The option or argument that names a candidate, as it was given; null without one.</summary>
    protected virtual string? CandidateOf(Call call) => null;

    protected sealed override async Task<Plan> PlanAsync(Call call, CancellationToken cancellationToken)
    {
        try
        {
            var election = await KnownNames.FindElectionAsync(call, call.Get(Election), cancellationToken);
            var plan = MakePlan(call, election);
            await PreviewAsync(call, election, cancellationToken);
            return plan;
        }
        catch (CliException error) when (error.Outcome == OperatorOutcome.Conflict)
        {
            throw await FindOutageAsync(call, cancellationToken) is { } outage ? error.WithNext([outage]) : error;
        }
        catch (CliException error)
            when (error.ExitCode == ExitCode.Failed && call.Get(Election).Length > 0 && MakePlan(call, call.Get(Election)) is { } plan)
        {
            // Who may act need not be allowed to look; and of an election that this member does not know the coordinator may.
            return plan;
        }
    }

    /// <summary>Makes the plan for an election that was looked up, and shows what has to be seen before.</summary>
    protected abstract Plan MakePlan(Call call, ElectionStatus election);

    /// <summary>Shows effects beyond the election itself, before the confirmation prompt.</summary>
    protected virtual Task PreviewAsync(Call call, ElectionStatus election, CancellationToken cancellationToken) => Task.CompletedTask;

    /// <summary>Makes it of the command line alone; null where that does not say enough.</summary>
    protected abstract Plan? MakePlan(Call call, string election);

    protected sealed override async Task<IReadOnlyList<string>> AdviseAsync(
        Call call,
        CliException error,
        CancellationToken cancellationToken)
    {
        if (await FindOutageAsync(call, cancellationToken) is { } outage)
        {
            return [outage];
        }

        try
        {
            var election = await KnownNames.FindElectionAsync(call, call.Get(Election), cancellationToken);
            string[] candidates = [.. election.Candidates.Select(candidate => candidate.Member)];
            return CandidateOf(call) is { } typed && KnownNames.FindMember(typed, candidates) is var named && !candidates.Contains(named)
                ? [Closest.Choice(typed, candidates, "candidate")]
                : [$"Now: {ElectionView.Headline(election).Text}.", .. Advise(call, error, election)];
        }
        catch (CliException missing)
        {
            // The refusal is what matters; that nothing could be looked up adds nothing to it.
            return error.Outcome == OperatorOutcome.NotFound
                ? [.. missing.Next.Take(1), "See which elections there are: failover elections"]
                : [];
        }
    }

    /// <summary>Says what to do, given what is so now.</summary>
    protected virtual IReadOnlyList<string> Advise(Call call, CliException error, ElectionStatus election) =>
        [VacancyView.NextStep(election) ?? $"See why: failover explain {ShellWords.Quote(election.Name)}"];

    /// <summary>Refuses a command that is about a leader where there is none: nobody should be asked whether that is meant.</summary>
    protected static void RequireLeader(ElectionStatus election, string what)
    {
        if (election.Leader is null)
        {
            throw new CliException(ExitCode.Conflict, $"{election.Name} has no leader that could {what}.")
            {
                Outcome = OperatorOutcome.Conflict,
                Election = election.Name,
                Next =
                [
                    $"Now: {ElectionView.Headline(election).Text}.",
                    VacancyView.NextStep(election) ?? $"See why: failover explain {ShellWords.Quote(election.Name)}",
                ],
            };
        }
    }

    /// <summary>What a member without a majority knows is old: then that is the advice.</summary>
    private static async Task<string?> FindOutageAsync(Call call, CancellationToken cancellationToken)
    {
        try
        {
            return (await call.GetStatusAsync(cancellationToken)).Outage;
        }
        catch (CliException)
        {
            return null;
        }
    }

    /// <summary>The candidate that was named, in the cluster's letters; null without one.</summary>
    protected string? CandidateOf(Call call, ElectionStatus election) =>
        CandidateOf(call) is { } typed ? KnownNames.FindMember(typed, election.Candidates.Select(candidate => candidate.Member)) : null;
}
