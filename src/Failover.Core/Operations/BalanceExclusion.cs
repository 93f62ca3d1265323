namespace Failover.Operations;

/// <summary>A group of elections that are excluded from balancing for the same reason.</summary>
/// <param name="Reason">The human-readable reason.</param>
/// <param name="Elections">The names of the elections.</param>
public sealed record BalanceExclusion(string Reason, IReadOnlyList<string> Elections)
{
    /// <summary>The reason, for programs.</summary>
    public BalanceExclusionKind Kind { get; init; }
}
