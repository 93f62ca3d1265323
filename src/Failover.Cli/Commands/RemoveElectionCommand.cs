namespace Failover.Cli.Commands;

internal sealed class RemoveElectionCommand : SelectorCommand
{
    public RemoveElectionCommand()
        : base(
            "remove-election",
            "Removes elections or partition sets that no running member uses. The first removal begins data format 3, which " +
            "prevents a downgrade below 1.0.",
            ReasonRule.Required,
            confirms: true,
            new Example("remove-election reports --reason 'renamed to billing'", "Shows what would happen, and asks for confirmation."))
    {
        Election.Description = "An election, a partition set, a group, or a comma-separated list of them; * and ? are wildcards.";
    }

    protected override Task ChangeAsync(Call call, CancellationToken cancellationToken) => Selector.IsSet(call)
        ? base.ChangeAsync(call, cancellationToken)
        : throw CliException.Usage("Specify the election to remove.", "To list the elections: failover elections");

    protected override BulkWording WordingOf(Call call) => new(
        count => $"Remove {count}, counting each partition set as one? The first removal prevents a downgrade below 1.0.", "removed");

    /// <summary>A partition set is removed as a whole, so a part of it must not stand for the rest.</summary>
    protected override IReadOnlyList<ElectionStatus> Select(Call call, ClusterStatus status, List<ElectionReport> reports)
    {
        var selected = base.Select(call, status, reports);
        var counts = status.Elections.CountBy(NameOf).ToDictionary();
        var partial = selected.CountBy(NameOf).Where(set => set.Value < counts[set.Key]).Select(set => set.Key).ToHashSet();
        reports.AddRange(partial.Select(
            set => new ElectionReport(set, null, null, OperatorOutcome.Invalid, "only some of its partitions are selected")));
        return [.. selected.Where(election => !partial.Contains(NameOf(election)))];
    }

    protected override BulkStep? StepOf(Call call, ElectionStatus election) =>
        BulkStep.Of(BulkForms.Remove, new BulkBody(), election)! with { Expected = new ExpectedElection { Election = NameOf(election) } };

    protected override Plan MakePlan(Call call, ElectionStatus election) => MakePlan(NameOf(election));

    protected override async Task<Plan> PlanAsync(Call call, CancellationToken cancellationToken)
    {
        var plan = MakePlan(await FindNameAsync(call, cancellationToken));
        await ShowDryRunAsync(call, plan, cancellationToken);
        return plan;
    }

    protected override Task<IReadOnlyList<string>> AdviseAsync(Call call, CliException error, CancellationToken cancellationToken) =>
        Task.FromResult<IReadOnlyList<string>>(
            error.Outcome == OperatorOutcome.NotFound ? ["To list the elections: failover elections"] : []);

    private static string NameOf(ElectionStatus election) => election.Partition?.Set ?? election.Name;

    private static Plan MakePlan(string name) => Plan.ForElection(name, "remove", new PlainBody(), $"Remove {name}?");

    /// <summary>Returns the cluster's spelling of the name. An unknown name is left for the cluster to reject.</summary>
    private async Task<string> FindNameAsync(Call call, CancellationToken cancellationToken)
    {
        var typed = call.Get(Election);
        var elections = (await call.FindStatusAsync(cancellationToken))?.Elections ?? [];
        string[] names = [.. elections.Select(NameOf).Distinct()];
        if ((names.Contains(typed) ? typed : Spelling.MatchIgnoringCase(typed, names)) is { } known)
        {
            return known;
        }

        ElectionSetException.ThrowIfSet(typed, elections);
        return typed;
    }
}
