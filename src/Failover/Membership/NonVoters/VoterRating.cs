namespace Failover.Membership;

/// <summary>How useful a member is to follow, judged by its latest response. A greater value is better.</summary>
internal enum VoterRating
{
    /// <summary>Chosen only after every other address has failed.</summary>
    LastResort,

    /// <summary>It is behind, or knows no coordinator. It is polled during the search, and chosen if no member becomes ready.</summary>
    Waiting,

    /// <summary>Chosen at once.</summary>
    Ready,
}
