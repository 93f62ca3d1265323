namespace Failover.Cli.Verbs;

/// <summary>All commands, in the order of the help.</summary>
internal static class AllVerbs
{
    public static IEnumerable<Command> Create() =>
    [
        new StatusVerb(),
        new WatchVerb(),
        new WaitVerb(),
        new HealthVerb(),
        new ElectionsVerb(),
        new MembersVerb(),
        new RequestsVerb(),
        new ExplainVerb(),
        new ApproveVerb(),
        new RejectVerb(),
        new PromoteVerb(),
        new HandOverVerb(),
        new ResignVerb(),
        new BalanceVerb(),
        new DrainVerb(),
        new UndrainVerb(),
        new PauseVerb(),
        new ResumeVerb(),
        new DrillVerb(),
        new RemoveElectionVerb(),
        new VerbGroup(
            "policy",
            "Shows or changes the promotion policy of an election.",
            new PolicyShowVerb(),
            new PolicySetVerb(),
            new PolicyResetVerb()),
        new VerbGroup(
            "audit",
            "Lists, verifies and exports the audit trail.",
            new AuditListVerb(),
            new AuditVerifyVerb(),
            new AuditExportVerb()),
        new VerbGroup(
            "alerts",
            "Tests alert delivery.",
            new AlertsTestVerb()),
        new VerbGroup(
            "context",
            "Manages saved contexts: named sets of server addresses and credentials.",
            new ContextListVerb(),
            new ContextAddVerb(),
            new ContextUseVerb(),
            new ContextRemoveVerb()),
        new DoctorVerb(),
        new SetAddressVerb(),
        new RecoverVerb(),
        new ServeVerb(),
        new RunVerb(),
        new CertsVerb(),
        new CompletionVerb(),
    ];
}
