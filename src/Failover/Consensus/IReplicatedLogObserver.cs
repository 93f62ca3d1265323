namespace Failover.Consensus;

/// <summary>Hears who coordinates. The calls may come from any thread, and only enqueue: they never block or throw.</summary>
internal interface IReplicatedLogObserver
{
    /// <summary>
    /// When the oldest input of its current batch arrived, on the driver's clock; null when it is idle. The value changes only when all
    /// inputs that were waiting at the start of the batch have been handled.
    /// </summary>
    TimeSpan? BusySince { get; }

    /// <summary>
    /// This member now leads Raft in that term, and has applied every entry of earlier terms.
    /// </summary>
    void OnBecameCoordinator(long raftTerm);

    /// <summary>This member no longer leads Raft.</summary>
    void OnCeasedCoordinator(long raftTerm);

    /// <summary>A member (this one or another) is now known to lead Raft, or null while none is known.</summary>
    void OnCoordinatorChanged(string? member);

    /// <summary>A member sent a Raft term that is implausibly far ahead, and its message was refused.</summary>
    void OnRaftTermRefused(string member);

    /// <summary>The log failed (a disk error, a broken state): this process must stop acting and end.</summary>
    void OnFailed(Exception error);
}
