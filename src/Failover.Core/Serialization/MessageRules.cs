using Failover.Sessions;

namespace Failover.Serialization;

/// <summary>Validates numbers in messages that must be usable as durations or be serialized again.</summary>
/// <remarks>
/// Members validate these numbers in user input, but a peer could still send invalid ones. Once in the log, they would crash each
/// successive coordinator.
/// </remarks>
internal static class MessageRules
{
    /// <summary>1,000 days, which exceeds any duration that users can specify.</summary>
    private const long MaxMilliseconds = 1_000L * 60 * 60 * 24 * 1_000;

    public static bool IsValid(SessionMessage message) => message switch
    {
        SessionMessage.Hello { Session.Lease: { } lease } => lease.LeaseMs > 0 && double.IsFinite(lease.ClockRateTolerance),
        SessionMessage.Renew { ThreadPool: { } report } => IsTime(report.DelayMs) && IsTime(report.AgeMs),
        SessionMessage.Welcome welcome => IsTime(welcome.OrphanDelayMs),
        SessionMessage.ProbeResult { HeardMsAgo: { } time } => double.IsFinite(time),
        SessionMessage.Registrations batch => batch.Items.Concat(batch.PartitionSets?.Select(set => set.Settings) ?? [])
            .All(item => IsValid(item.Policy) && IsTime(item.BalanceDelayMs) && IsTime(item.StopTimeoutMs)),
        SessionMessage.CommandRequest { Command: OperatorCommand.PauseElection pause } => IsTime(pause.DurationMs),
        SessionMessage.CommandRequest { Command: OperatorCommand.SetPolicy change } => IsValid(change.Policy),
        _ => true,
    };

    private static bool IsValid(PromotionPolicy policy) => IsTime(policy.RequestTimeoutMs) && IsTime(policy.WindowMs);

    private static bool IsTime(long? milliseconds) => milliseconds is null or (>= 0 and <= MaxMilliseconds);
}
