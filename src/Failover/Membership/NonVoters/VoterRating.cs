namespace Failover.Membership;

/// <summary>How useful a member is to follow, judged by its latest response. A greater value is better.</summary>
internal enum VoterRating
{
    /// <summary>It is behind, or knows no coordinator. It is polled during the search, and chosen if no member becomes ready.</summary>
    Waiting,

    /// <summary>It has a state to offer, but is not a voter. It is chosen once the other addresses have been tried.</summary>
    Fallback,

    /// <summary>Chosen at once.</summary>
    Ready,
}
