namespace Failover.IntegrationTests.HostFaults;

/// <summary>What a fault costs while it lasts. docs/design/verification.md defines each.</summary>
internal enum Outcome
{
    NoEffect,
    MemberStalls,
    HandoverWaits,
    ServiceWaits,
    ServiceFails,
    NeedsApproval,
    Unhealthy,
}
