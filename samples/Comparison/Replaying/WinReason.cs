namespace Comparison.Replaying;

/// <summary>Why the winner of an election received the deciding vote.</summary>
internal enum WinReason
{
    /// <summary>The voter was not a candidate.</summary>
    Unopposed,

    /// <summary>The voter was a candidate, but had not asked for votes in time.</summary>
    Faster,

    /// <summary>The voter had asked for votes in the same Raft term, and failed.</summary>
    RivalFailed,

    /// <summary>Both asked for votes at once, and the winner's log was more up to date.</summary>
    TieByLog,

    /// <summary>Both asked for votes at once with equal logs, and the winner has the greater name.</summary>
    TieByName,
}
