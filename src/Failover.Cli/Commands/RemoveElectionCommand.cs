namespace Failover.Cli.Commands;

internal sealed class RemoveElectionCommand : ClusterCommand
{
    private readonly Argument<string> _election = Parsers.Name("election", "The election or partition set to remove.");

    public RemoveElectionCommand()
        : base(
            "remove-election",
            "Removes an election or a partition set that no running member uses. The first removal begins data format 3, which " +
            "prevents a downgrade below 1.0.",
            ReasonRule.Required,
            confirms: true,
            new Example("remove-election reports --reason 'renamed to billing'", "Shows what would happen, and asks for confirmation."))
    {
        Arguments.Add(_election);
    }

    protected override async Task<Plan> PlanAsync(Call call, CancellationToken cancellationToken)
    {
        var name = await FindNameAsync(call, cancellationToken);
        var plan = Plan.ForElection(name, "remove", new PlainBody(), $"Remove {name}?");
        await ShowDryRunAsync(call, plan, cancellationToken);
        return plan;
    }

    protected override Task<IReadOnlyList<string>> AdviseAsync(Call call, CliException error, CancellationToken cancellationToken) =>
        Task.FromResult<IReadOnlyList<string>>(
            error.Outcome == OperatorOutcome.NotFound ? ["To list the elections: failover elections"] : []);

    /// <summary>Returns the cluster's spelling of the name. An unknown name is left for the cluster to reject.</summary>
    private async Task<string> FindNameAsync(Call call, CancellationToken cancellationToken)
    {
        var typed = call.Get(_election);
        try
        {
            var status = await call.GetStatusAsync(cancellationToken);
            string[] names = [.. status.Elections.Select(election => election.Partition?.Set ?? election.Name).Distinct()];
            return names.Contains(typed) ? typed : Spelling.MatchIgnoringCase(typed, names) ?? typed;
        }
        catch (CliException error) when (error.ExitCode == ExitCode.Failed)
        {
            // The user may have permission to operate but not to view.
            return typed;
        }
    }
}
