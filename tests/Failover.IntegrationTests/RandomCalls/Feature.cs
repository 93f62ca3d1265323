namespace Failover.IntegrationTests.RandomCalls;

/// <summary>What a scenario can generate. <see cref="Plan.Choose"/> selects from a range, so the order matters.</summary>
internal enum Feature
{
    // The application's calls.
    Join,
    Leave,
    DisposeCandidacy,
    SetKeys,
    Resign,
    HandOver,
    Confirm,
    WaitForLeadership,
    ChangeHealth,

    // The operator's commands.
    OperatorHandOver,
    OperatorResign,
    Remove,
    Promote,
    Balance,
    Drain,
    Pause,
    Depose,

    // The ways in which a running host ends.
    Stop,
    DisposeHost,
    Crash,

    // Circumstances and settings.
    CancelledCalls,
    CallsDuringStart,
    CallsDuringStop,
    CallsFromServices,
    StopDuringStart,
    FailingServices,
    SlowStops,
    Stalls,
    Partitions,
    Observers,
    Approval,
    ShortStopTimeout,
    ProgressTimeout,
    SlowRounds,
    HungWork,
    Loops,
    LimitedLoops,
}
