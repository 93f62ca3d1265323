namespace Failover.Operations;

/// <summary>A handover that distributes leaderships more evenly.</summary>
/// <param name="Election">The name of the election.</param>
/// <param name="Term">The term that the handover ends.</param>
/// <param name="From">The leader before the handover.</param>
/// <param name="To">The leader after the handover.</param>
public sealed record BalanceMove(string Election, long Term, string From, string To)
{
    /// <summary>The outcome of the handover, or null if it was not attempted.</summary>
    public OperatorOutcome? Outcome { get; init; }

    /// <summary>Why the handover did not complete, or null.</summary>
    public string? Problem { get; init; }
}
