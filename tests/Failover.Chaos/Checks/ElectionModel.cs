namespace Failover.Chaos.Checks;

/// <summary>
/// The sequential model of an election's leadership, its pause, or one member's drain (<see cref="IElectionOperation.About"/>). The
/// term is 0 before the first promotion.
/// </summary>
internal sealed record ElectionModel(long Term, string? Leader)
{
    public static ElectionModel Empty { get; } = new(0, null);

    public bool IsInForce { get; init; }
}
