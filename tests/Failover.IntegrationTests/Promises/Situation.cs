namespace Failover.IntegrationTests.Promises;

/// <summary>The coverage marks. A test run must reach each of them.</summary>
internal enum Situation
{
    RandomFaults,
    FailureAfterReportedVacancy,
    LeaveWithoutSession,
    RejoinAfterRejection,
    MajorityLost,
    RegistrationRejected,
    MaintenanceByOneOperator,
    MaintenanceByTwoOperators,
    PlanChangedBetweenApprovals,
    ReplacementBetweenApprovals,
    DrainOfSlowServices,
    KeySourcesFail,
    KeySourcesReturnNothing,
    KeySourcesDiffer,
    ManyKeysVacant,
    RandomFaultsOfApplication,

    // Those above are episodes. The rest are found in the recorded history.
    VacancyReported,
    RequestReported,
    NotificationResolved,
    PromotedByOneOperator,
    PromotedByTwoOperators,
    LeaderReturned,
    KeyKeptByPause,
    KeyKeptByPolicy,
    KeyKeptForOperator,
    StatusCheckPassed,
    StatusCheckFailed,
    StatusCheckUnreachable,
}
