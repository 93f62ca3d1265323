namespace Failover.Cli.Commands;

/// <summary>A command on a member.</summary>
internal abstract class MemberCommand : ClusterCommand
{
    protected MemberCommand(string name, string description, ReasonRule reasonRule, bool confirms, params Example[] examples)
        : base(name, description, reasonRule, confirms, examples)
    {
        Arguments.Add(Member);
    }

    protected Argument<string> Member { get; } = Parsers.Name("member", "The member.");

    protected sealed override async Task ChangeAsync(Call call, CancellationToken cancellationToken) =>
        await ExecuteAsync(call, await PlanAsync(call, cancellationToken), cancellationToken);

    protected virtual async Task<Plan> PlanAsync(Call call, CancellationToken cancellationToken)
    {
        var status = await call.FindStatusAsync(ScopeOf(call), cancellationToken);
        var member = KnownNames.FindMember(call.Get(Member), status?.Members.Select(known => known.Name) ?? []);
        return MakePlan(call, member, status);
    }

    /// <summary>The part of the status that the plan needs.</summary>
    protected virtual StatusScope ScopeOf(Call call) => StatusScope.NoElections;

    /// <summary>Creates the plan. The status is null if the user may not view it.</summary>
    protected abstract Plan MakePlan(Call call, string member, ClusterStatus? status);

    protected override async Task<IReadOnlyList<string>> AdviseAsync(
        Call call, Plan plan, CliException error, CancellationToken cancellationToken)
    {
        const string List = "To list the members: failover members";
        try
        {
            var typed = call.Get(Member);
            var status = await call.GetStatusAsync(StatusScope.NoElections, cancellationToken);
            string[] names = [.. status.Members.Select(member => member.Name)];
            return error.Outcome == OperatorOutcome.NotFound && !names.Contains(typed, StringComparer.OrdinalIgnoreCase)
                ? [Spelling.Suggest(typed, names, "member"), List]
                : [List];
        }
        catch (CliException)
        {
            // Report the original rejection, not the failed lookup.
            return [List];
        }
    }
}
