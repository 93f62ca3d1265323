namespace Failover.Simulation.Model;

/// <summary>What the simulation must find where one of the rules of changing lists is left out (docs/design/membership.md).</summary>
internal enum ListBug
{
    None,

    /// <summary>What follows the end of a list in its log is applied until the next log is open.</summary>
    EntriesAfterTheEndCount,

    /// <summary>A member takes part in a later list with the state that it has, and not with that of the list.</summary>
    BeginsWithItsOwnState,

    /// <summary>A member goes by a later list as soon as it is sent the end of its own, which may never be committed.</summary>
    LeavesBeforeTheEndIsCommitted,

    /// <summary>After a restart a member goes by the list before once more.</summary>
    ForgetsItsList,

    /// <summary>Nobody tells a member that was away of a later list.</summary>
    KeepsListsToItself,

    /// <summary>A coordinator confirms renewals before it has applied what it has told others to be committed: perhaps the end of its list.</summary>
    ConfirmsBeforeItHasApplied,

    /// <summary>A coordinator that has applied the end of its list confirms renewals until its log is closed.</summary>
    ConfirmsAfterTheEnd,

    /// <summary>A member takes over a later list of another history than its own.</summary>
    FollowsAnotherHistory,

    /// <summary>The terms of a recovered member go on from those that it knows, and others may have had later ones.</summary>
    RecoversWithoutLeap,
}
