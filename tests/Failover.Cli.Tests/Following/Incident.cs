namespace Failover.Cli.Tests.Following;

/// <summary>What can happen during a generated vacancy, before the operators follow the advice.</summary>
internal enum Incident
{
    Rejection,
    Approval,
    SplitApproval,
    Timeout,
    Pause,
    Drain,
    CrashOfProposed,
    Restart,
    NewCoordinator,
}
