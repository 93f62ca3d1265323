namespace Failover.Sessions;

/// <summary>The progress of a member's shutdown.</summary>
internal enum StoppingPhase
{
    None,

    /// <summary>The application has been asked to release all leaderships.</summary>
    Releasing,

    /// <summary>All leaderships are released, and the member is waiting for the coordinator to close the session.</summary>
    SentGoodbye,
    Done,
}
