namespace Failover.IntegrationTests.Promises.OnCall;

/// <summary>A cause of notifications, which affects every election of an <see cref="OnCallCluster"/>.</summary>
public enum Trouble
{
    ForgottenDrain,
    ForgottenPause,
    WaitingPolicy,
    Request,
    EscalatedRequest,
    Exceptions,
    FailingTimerJob,
    LostLeaders,
}
