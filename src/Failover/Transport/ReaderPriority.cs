namespace Failover.Transport;

/// <summary>A connection's claim to a dedicated reader thread (docs/design/raft.md).</summary>
internal enum ReaderPriority
{
    /// <summary>No lease depends on the connection, so it is read on the thread pool.</summary>
    None,

    /// <summary>An accepted connection whose purpose is not known yet. It has a thread in case it turns out to need one.</summary>
    Undecided,

    /// <summary>Another member's session. There can be more of them than threads.</summary>
    Normal,

    /// <summary>A Raft channel, or this member's own session. Threads are reserved for these few.</summary>
    High,
}
