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

    protected override async Task<Plan> PlanAsync(Call call, CancellationToken cancellationToken)
    {
        ClusterStatus? status;
        try
        {
            status = await call.GetStatusAsync(cancellationToken);
        }
        catch (CliException error) when (error.ExitCode == ExitCode.Failed)
        {
            // The user may have permission to operate but not to view.
            status = null;
        }

        var member = KnownNames.FindMember(call.Get(Member), status?.Members.Select(known => known.Name) ?? []);
        return MakePlan(call, member, status);
    }

    /// <summary>Creates the plan. The status is null if the user may not view it.</summary>
    protected abstract Plan MakePlan(Call call, string member, ClusterStatus? status);

    protected override Task<IReadOnlyList<string>> AdviseAsync(Call call, CliException error, CancellationToken cancellationToken) =>
        Task.FromResult<IReadOnlyList<string>>(["To list the members: failover members"]);
}
