namespace Failover.IntegrationTests.HostFaults;

/// <summary>A place where Failover calls the application's code. docs/design/verification.md describes each.</summary>
public enum CallSite
{
    Logger,
    LoggerFilter,
    LogScopeBegin,
    LogScopeEnd,
    MetricListener,
    ActivityStart,
    ActivityStop,
    TokenCallback,
    TimeoutCallback,
    ServiceConstructor,
    ServiceStart,
    ServiceStop,
    ServiceDispose,
    HostedStart,
    HostedStop,
    Handler,
    PolicyConstructor,
    Policy,
    HealthCheckConstructor,
    HealthCheck,
    KeySourceConstructor,
    KeySource,
    KeySourceDispose,
    AuditSink,
}
