namespace Comparison.Measuring;

/// <summary>A period without a leader, derived from the members' records and the state of their processes.</summary>
internal sealed record Vacancy
{
    public required LeaderSpan Before { get; init; }

    /// <summary>The next leadership, or null while the vacancy is ongoing.</summary>
    public LeaderSpan? After { get; init; }

    public required long Began { get; init; }

    /// <summary>The end of the vacancy, or the end of the observation if it is ongoing.</summary>
    public required long Until { get; init; }

    /// <summary>When the old leader's process was seen back in the cluster, if it was.</summary>
    public long? OldLeaderBack { get; init; }

    /// <summary>Whether the old leader handed over or was stopped gracefully, in which case the promotion is never false.</summary>
    public required bool WasPlanned { get; init; }

    public double Seconds => (Until - Began) / 1e9;

    /// <summary>Whether another member took over.</summary>
    public bool ByAnother => After is not null && After.Instance.Member != Before.Instance.Member;

    /// <summary>The seconds until the old leader was back in the cluster, or null if it never returned.</summary>
    public double? BackAfterSeconds => OldLeaderBack is { } back ? (back - Began) / 1e9 : null;

    /// <summary>Whether the promotion was false: the old leader was alive, and back within this many seconds.</summary>
    public bool IsFalse(double withinSeconds) => ByAnother && !WasPlanned && BackAfterSeconds <= withinSeconds;
}
