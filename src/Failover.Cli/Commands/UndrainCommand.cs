namespace Failover.Cli.Commands;

internal sealed class UndrainCommand() : MemberCommand(
    "undrain",
    "Makes a drained member eligible to lead again.",
    ReasonRule.Optional,
    confirms: false,
    new Example("undrain n1", "Returns n1 to service after maintenance."))
{
    protected override Plan MakePlan(Call call, string member, ClusterStatus? status) =>
        Plan.ForMember(member, "undrain", $"Undrain {member}?");

    protected override async Task<Plan> PlanAsync(Call call, CancellationToken cancellationToken)
    {
        var plan = await base.PlanAsync(call, cancellationToken);
        return plan with { Released = await FindReleasedAsync(call, plan.Subject, cancellationToken) };
    }

    protected override void Predict(Call call, Plan plan)
    {
        foreach (var led in plan.Released.GroupBy(election => election.Leader!.Member))
        {
            call.Printer.Note(Piece.Warning($"{led.Key} is drained, and releases its elections once {plan.Subject} can take over."));
            ImpactReport.PrintProspects(call.Printer, [.. led], isDrain: true);

            // Only a dry run leaves time for this, because the command does not prompt.
            if (call.Get(Change.DryRun))
            {
                call.Printer.Note("  To keep the leader, first run: ", Piece.Command($"failover undrain {ShellWords.Quote(led.Key)}"));
            }
        }
    }

    protected override Task ReportOutcomeAsync(Call call, Plan plan, CancellationToken cancellationToken) =>
        plan.Released.Count > 0 ? base.ReportOutcomeAsync(call, plan, cancellationToken) : AdviseBalanceAsync(call, cancellationToken);

    /// <summary>Returns the elections that drained leaders keep only until the member becomes their standby.</summary>
    private static async Task<List<ElectionStatus>> FindReleasedAsync(Call call, string member, CancellationToken cancellationToken)
    {
        var members = (await call.FindStatusAsync(StatusScope.NoElections, cancellationToken))?.Members ?? [];
        if (!members.Any(one => one.Name == member && one.Unfit is null))
        {
            return [];
        }

        List<ElectionStatus> released = [];
        var drained = members.Where(one => one is { Drained: not null, Session: not null }).Select(one => one.Name).ToHashSet();
        foreach (var leader in drained.Where(name => name != member))
        {
            var scope = new StatusScope(new ElectionSelector { Member = leader, State = "led" }) { MaxTerms = 0, HasAllCandidates = true };
            var elections = (await call.FindStatusAsync(scope, cancellationToken))?.Elections ?? [];
            released.AddRange(elections
                .Where(election => election.Leader?.Member == leader && DrainedStandby.FindAll(election, drained).Contains(member))
                .Select(election => WithStandby(election, member)));
        }

        return released;
    }

    /// <summary>The prediction needs the candidates as they will be after the undrain.</summary>
    private static ElectionStatus WithStandby(ElectionStatus election, string member) => election with
    {
        Candidates = [.. election.Candidates.Select(one => one.Member == member ? one with { Excluded = null } : one)],
    };

    private static async Task AdviseBalanceAsync(Call call, CancellationToken cancellationToken)
    {
        try
        {
            var report = await StatusReport.ReadAsync(call, StatusScope.NoElections, showsAll: false, cancellationToken);
            if (report.Summary.Rows.Any(RequiresApproval))
            {
                call.Printer.Line(
                    "Elections that require approval are not balanced automatically. To spread them: ",
                    Piece.Command("failover balance --approve"));
            }
        }
        catch (CliException)
        {
            // The command has succeeded, and an operator who may send it need not be allowed to read the status.
        }
    }

    private static bool RequiresApproval(StatusRow row) =>
        row.Set?.Policies.ContainsKey(PromotionPolicy.OperatorApprovedName)
        ?? row.Election?.Policy.Name == PromotionPolicy.OperatorApprovedName;
}
