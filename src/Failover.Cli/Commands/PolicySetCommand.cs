namespace Failover.Cli.Commands;

internal sealed class PolicySetCommand : PolicyCommand
{
    private const int MaxNamedInReset = 10;

    private readonly PolicyOptions _options = new();

    public PolicySetCommand()
        : base(
            "set",
            "Overrides the configured policy of an election until 'policy reset'. Omitted options keep their values. " +
            "A policy without approval may promote immediately.",
            new Example(
                "policy set dispatcher --name operator-approved --approvals 2 --request-timeout 5m --on-timeout escalate --reason 'audit'",
                "Two operators must approve."),
            new Example(
                "policy set dispatcher --name automatic-within-limits --most-promotions 3 --window 10m --within-label zone --reason " +
                "'flapping'",
                "Automatic, but not too often and not across zones."))
    {
        SelectorOptions.Omit(this, "--name");
        _options.AddTo(this);
    }

    protected override PolicyBody BodyOf(Call call, ElectionStatus election) => new() { Policy = _options.Apply(call, election.Policy) };

    protected override BulkWording WordingOf(Call call) => base.WordingOf(call) with
    {
        LaterKeys = group => $"Keys that the group {group} gains later do not get this policy. " +
            $"To cover them, set Failover:Elections:{group}:Promotion on every member that joins the group.",
    };

    protected override void Warn(Call call, IReadOnlyList<ElectionStatus> elections)
    {
        var isAutomatic = elections.Any(election => BodyOf(call, election).Policy.Name == PromotionPolicy.AutomaticName);
        if (isAutomatic && _options.FindApprovalOptions(call) is [_, ..] ignored)
        {
            call.Printer.Line(Piece.Bad(
                $"{string.Join(", ", ignored)} will have no effect under the automatic policy. " +
                $"To require approval, use --name {PromotionPolicy.OperatorApprovedName}."));
        }

        PrintReset(call, elections);
        if (elections.Any(election => election.IsPolicySetByOperator))
        {
            call.Printer.Line(Piece.Warning(
                "That also discards an operator's earlier override. To undo only this change, set the current values again."));
        }
    }

    protected override string PromptFor(string elections) => $"Change the policy of {elections}?";

    /// <summary>The suggested reset never selects more elections than were changed, because it would discard their overrides.</summary>
    private void PrintReset(Call call, IReadOnlyList<ElectionStatus> elections)
    {
        // By the time of the reset, a state such as "vacant" no longer selects these elections.
        var selection = Selector.WordsOf(call);
        if (selection.State is not null && elections.Count <= MaxNamedInReset)
        {
            selection = SelectionWords.None with { Argument = string.Join(',', elections.Select(election => election.Name)) };
        }

        var arguments = elections is [var only] ? call.Printer.ArgumentsOf(only.Name) : selection.ToString();
        call.Printer.Line(
            Piece.Warning("This overrides the members' settings, also in later deployments, until you run: "),
            Piece.Command($"failover policy reset {arguments} --reason TEXT"));
        if (selection.State is { } state)
        {
            call.Printer.Line(Piece.Warning(
                $"Once their state changes, '--state {state}' no longer selects these elections. Then select them by name."));
        }
    }
}
