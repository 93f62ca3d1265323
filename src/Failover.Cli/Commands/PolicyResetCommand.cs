namespace Failover.Cli.Commands;

internal sealed class PolicyResetCommand : ElectionCommand
{
    private readonly Option<int?> _revision = PolicySetCommand.ExpectedRevision();

    public PolicyResetCommand()
        : base(
            "reset",
            "Restores the policy from the members' settings. If that policy needs no approval, it may promote immediately.",
            ReasonRule.Required,
            confirms: true,
            new Example("policy reset dispatcher --reason 'the audit is over'", "Reverts the changes made with 'policy set'."))
    {
        Options.Add(_revision);
    }

    protected override Plan MakePlan(Call call, ElectionStatus election)
    {
        // The policy does not change while the members' settings differ.
        var policy = election is { ConfiguredPolicy: { } configured, ConfiguredOtherwise.Count: 0 } ? configured : election.Policy;
        if (!call.IsJson)
        {
            PolicySetCommand.ShowChanges(call.Printer, election.Policy, policy);
        }

        var revision = call.Get(_revision) ?? election.PolicyRevision;
        return Plan.ForElection(
            election.Name,
            "policy",
            new PolicyBody { Policy = policy, ExpectedRevision = revision, FollowsSettings = true },
            $"Reset the policy of {election.Name}, revision {Words.Number(revision)}, to the members' settings?") with
        {
            Pins = [("--expected-revision", Words.Number(revision))],
        };
    }

    protected override Plan? MakePlan(Call call, string election) => null;

    protected override IReadOnlyList<string> Advise(Call call, CliException error, ElectionStatus election) =>
        PolicySetCommand.AdviseOnStale(error, election) ?? base.Advise(call, error, election);
}
