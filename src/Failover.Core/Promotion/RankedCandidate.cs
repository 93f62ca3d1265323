using Failover.Sessions;

namespace Failover.Promotion;

/// <summary>An eligible candidate and the values by which it is ranked.</summary>
internal sealed record RankedCandidate(SessionId Session, int Priority, long Position, int Leaderships)
{
    /// <summary>Its leaderships, plus the requests of other elections that propose it.</summary>
    public int ExpectedLoad { get; init; }

    /// <summary>The part of <see cref="ExpectedLoad"/> in the same partition set, or 0 if the election is not a partition.</summary>
    public int ExpectedLoadInSet { get; init; }

    /// <inheritdoc cref="Elections.ICandidateTracker.IsStarved" />
    public bool IsStarved { get; init; }

    /// <inheritdoc cref="Elections.FailureHistory.LastFailedTermOf" />
    public long LastFailedTerm { get; init; }

    /// <summary>Whether it caused the vacancy by becoming unhealthy. Its checks may pass only because it no longer leads.</summary>
    public bool WasUnhealthyLeader { get; init; }
}
