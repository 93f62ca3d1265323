namespace Failover.Driver;

/// <summary>The outcome of a join and, if it was rejected, the coordinator's reason.</summary>
internal sealed record JoinResult(JoinOutcome Outcome, string? Reason = null)
{
    public static JoinResult Recorded { get; } = new(JoinOutcome.Recorded);

    public static JoinResult NotRecorded { get; } = new(JoinOutcome.NotRecorded);
}
