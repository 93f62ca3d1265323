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

    protected override async Task ReportOutcomeAsync(Call call, Plan plan, CancellationToken cancellationToken)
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
