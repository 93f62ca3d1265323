namespace Failover.Cli.Commands;

internal sealed class PolicySetCommand : PolicyCommand
{
    private readonly PolicyOptions _options = new();

    public PolicySetCommand()
        : base(
            "set",
            "Changes the policy of an election. Omitted options keep their values. A policy without approval may promote immediately.",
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

    protected override string PromptFor(string elections) => $"Change the policy of {elections}?";
}
