namespace Failover.Cli.Commands;

internal sealed class PolicySetCommand : ElectionCommand
{
    private readonly PolicyOptions _options = new();
    private readonly Option<int?> _revision = ExpectedRevision();

    public PolicySetCommand()
        : base(
            "set",
            "Changes the policy of an election. Omitted options keep their values. A policy without approval may promote immediately.",
            ReasonRule.Required,
            confirms: true,
            new Example(
                "policy set dispatcher --name operator-approved --approvals 2 --request-timeout 5m --on-timeout escalate --reason 'audit'",
                "Two operators must approve."),
            new Example(
                "policy set dispatcher --name automatic-within-limits --most-promotions 3 --window 10m --within-label zone --reason " +
                "'flapping'",
                "Automatic, but not too often and not across zones."))
    {
        _options.AddTo(this);
        Options.Add(_revision);
    }

    protected override Plan MakePlan(Call call, ElectionStatus election)
    {
        var policy = _options.Apply(call, election.Policy);
        if (!call.IsJson)
        {
            ShowChanges(call.Printer, election.Policy, policy);
        }

        var revision = call.Get(_revision) ?? election.PolicyRevision;
        return Plan.ForElection(
            election.Name,
            "policy",
            new PolicyBody { Policy = policy, ExpectedRevision = revision },
            $"Change the policy of {election.Name}, revision {Words.Number(revision)}?") with
        {
            Pins = [("--expected-revision", Words.Number(revision))],
        };
    }

    protected override Plan? MakePlan(Call call, string election) => null;

    protected override IReadOnlyList<string> Advise(Call call, CliException error, ElectionStatus election) =>
        AdviseOnStale(error, election) ?? base.Advise(call, error, election);

    internal static Option<int?> ExpectedRevision() => Parsers.Count(
        "--expected-revision",
        "Fail unless the policy is at this revision. Default: the current revision, which is shown first.",
        1,
        int.MaxValue);

    /// <summary>Returns the advice for a concurrent change, or null for any other rejection.</summary>
    internal static IReadOnlyList<string>? AdviseOnStale(CliException error, ElectionStatus election) =>
        error.Outcome == OperatorOutcome.Stale
            ? ["To see the current policy:", $"failover policy show {ShellWords.Quote(election.Name)}"]
            : null;

    internal static void ShowChanges(Printer printer, PromotionPolicy before, PromotionPolicy after)
    {
        var grid = new Grid("SETTING", "CURRENT", "NEW");
        foreach (var (now, then) in PolicyView.Settings(before).Zip(PolicyView.Settings(after)))
        {
            grid.Add(now.Option, now.Value, now.Value == then.Value ? Piece.Quiet("unchanged") : Piece.Warning(then.Value));
        }

        printer.Grid(grid);
        if (after.AutomaticHandover && !before.AutomaticHandover)
        {
            printer.Line(Piece.Warning("The automatic handover needs data format 3, which earlier releases cannot join or open."));
        }

        printer.Line();
    }
}
