namespace Failover.Elections;

/// <summary>What happened to a promotion request that stays open. <see cref="RequestRules.VerbOf"/> gives the recorded names.</summary>
internal enum RequestStep
{
    Opened,
    Revised,
    Approved,
    TimedOut,
    Escalated,
}
