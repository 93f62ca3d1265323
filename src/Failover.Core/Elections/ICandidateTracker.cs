using Failover.Sessions;

namespace Failover.Elections;

/// <summary>The coordinator's candidate data that is not in the log, because it changes with every connection and renewal.</summary>
internal interface ICandidateTracker
{
    /// <summary>Why this session cannot be promoted now although the log allows it, or null.</summary>
    IneligibilityReason? WhyUnavailable(SessionId session);

    /// <summary>Whether the member's thread pool is starved, which lowers its rank but leaves it eligible.</summary>
    bool IsStarved(SessionId session);

    /// <summary>The position that the member reported for the election, or 0 if its current process has reported none.</summary>
    long PositionOf(string election, string member);

    /// <summary>How many elections the member leads.</summary>
    int LeadershipsOf(string member);

    /// <summary>How many partitions of the set the member leads.</summary>
    int PartitionsOf(string set, string member);

    /// <summary>How many open promotion requests propose the member.</summary>
    int ProposalsOf(string member);

    /// <summary>How many open promotion requests propose the member for a partition of the set.</summary>
    int ProposalsOf(string set, string member);

    string Coordinator { get; }
}
