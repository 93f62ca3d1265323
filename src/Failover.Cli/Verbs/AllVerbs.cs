namespace Failover.Cli.Verbs;

/// <summary>What the tool can do, in the order of its help.</summary>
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
        new VerbGroup(
            "policy",
            "Shows or changes which policy decides on promotions in an election.",
            new PolicyShowVerb(),
            new PolicySetVerb(),
            new PolicyResetVerb()),
        new VerbGroup(
            "audit",
            "Reads, checks and exports the audit trail.",
            new AuditListVerb(),
            new AuditVerifyVerb(),
            new AuditExportVerb()),
        new VerbGroup(
            "alerts",
            "Tries whether alerts get to where a person sees them.",
            new AlertsTestVerb()),
        new VerbGroup(
            "context",
            "Saves the addresses of clusters under names, so that no line has to name them.",
            new ContextListVerb(),
            new ContextAddVerb(),
            new ContextUseVerb(),
            new ContextRemoveVerb()),
        new DoctorVerb(),
        new SetAddressVerb(),
        new RecoverVerb(),
        new ServeVerb(),
        new CertsVerb(),
        new CompletionVerb(),
    ];
}
