namespace Failover.Elections;

/// <summary>How a peer's history relates to this member's.</summary>
internal enum HistoryVerdict
{
    /// <summary>Both have the same history, or one has none yet, or the peer's release does not state one.</summary>
    Compatible,

    /// <summary>This member has not read its own history from its data directory yet.</summary>
    Undecided,

    /// <summary>The two share no known ancestor.</summary>
    Unrelated,

    /// <summary>A recovery has replaced the peer's history.</summary>
    Older,

    /// <summary>The peer claims a history that replaces this member's, but is not trusted to stop it.</summary>
    Newer,

    /// <summary>A recovery has replaced this member's history.</summary>
    Abandoned,
}
