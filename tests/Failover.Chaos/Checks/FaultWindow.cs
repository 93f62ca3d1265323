using Failover.Chaos.Plans;

namespace Failover.Chaos.Checks;

/// <summary>A fault in the history of a round. It is settled once all members agree on an active leader.</summary>
internal sealed record FaultWindow(
    FaultKind Kind,
    long AtNanoseconds,
    long HealedNanoseconds,
    long SettledNanoseconds,
    bool MayEndLeadership)
{
    /// <summary>The affected members. Their leadership may end regardless of <see cref="MayEndLeadership"/>.</summary>
    public IReadOnlyCollection<string> Victims { get; init; } = [];

    public bool Contains(long nanoseconds) => nanoseconds >= AtNanoseconds && nanoseconds <= SettledNanoseconds;
}
