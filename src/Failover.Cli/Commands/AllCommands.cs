namespace Failover.Cli.Commands;

/// <summary>All commands, in the order of the help.</summary>
internal static class AllCommands
{
    public static IEnumerable<Command> Create() =>
    [
        new StatusCommand(),
        new WatchCommand(),
        new WaitCommand(),
        new HealthCommand(),
        new ElectionsCommand(),
        new MembersCommand(),
        new RequestsCommand(),
        new ExplainCommand(),
        new ApproveCommand(),
        new RejectCommand(),
        new PromoteCommand(),
        new HandOverCommand(),
        new ResignCommand(),
        new BalanceCommand(),
        new DrainCommand(),
        new UndrainCommand(),
        new PauseCommand(),
        new ResumeCommand(),
        new DrillCommand(),
        new RemoveElectionCommand(),
        new CommandGroup(
            "policy",
            "Shows or changes the promotion policy of an election.",
            new PolicyShowCommand(),
            new PolicySetCommand(),
            new PolicyResetCommand()),
        new CommandGroup(
            "audit",
            "Lists, verifies and exports the audit trail.",
            new AuditListCommand(),
            new AuditVerifyCommand(),
            new AuditExportCommand()),
        new CommandGroup(
            "alerts",
            "Tests alert delivery.",
            new AlertsTestCommand()),
        new CommandGroup(
            "context",
            "Manages saved contexts: named sets of server addresses and credentials.",
            new ContextListCommand(),
            new ContextAddCommand(),
            new ContextUseCommand(),
            new ContextRemoveCommand()),
        new DoctorCommand(),
        new SetAddressCommand(),
        new RecoverCommand(),
        new ServeCommand(),
        new RunCommand(),
        new CertsCommand(),
        new CompletionCommand(),
    ];
}
