namespace Failover.Operations;

/// <summary>The result of balancing leaderships, or the plan in a dry run. Immutable.</summary>
public sealed record BalanceReport
{
    /// <summary>The handovers that were attempted, or all planned handovers in a dry run, in election order.</summary>
    public required IReadOnlyList<BalanceMove> Moves { get; init; }

    /// <summary>The number of handovers left for a later call, because each call performs a limited number.</summary>
    public int Remaining { get; init; }

    /// <summary>The elections that are excluded from balancing, regardless of their leader.</summary>
    public required IReadOnlyList<BalanceExclusion> LeftOut { get; init; }

    /// <summary>Whether this was a dry run, which changes nothing.</summary>
    public bool IsDryRun { get; init; }
}
