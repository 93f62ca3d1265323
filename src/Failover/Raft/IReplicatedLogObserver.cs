namespace Failover.Raft;

/// <summary>Receives coordinator changes. Methods may be called on any thread, and must only enqueue: they never block or throw.</summary>
internal interface IReplicatedLogObserver
{
    /// <summary>
    /// When the oldest input of its current batch arrived, on the driver's clock; null when it is idle. The value changes only when all
    /// inputs that were waiting at the start of the batch have been handled.
    /// </summary>
    TimeSpan? BusySince { get; }

    /// <summary>
    /// Whether this member's election timeouts are derived from a short lease, and the coordinator is not known to have one as short. Its
    /// heartbeats may then be too rare for those timeouts.
    /// </summary>
    bool MayHaveSlowerCoordinator => false;

    /// <inheritdoc cref="Coordination.Coordinator.NeedsSuccessor" path="/summary" />
    bool NeedsSuccessor => false;

    /// <summary>Queues a thread pool probe unless one is waiting, and returns when that probe was queued; null without probes.</summary>
    TimeSpan? ProbeThreadPool() => null;

    /// <summary>
    /// This member now leads Raft in that term, and has applied every entry of earlier terms.
    /// </summary>
    void OnBecameCoordinator(long raftTerm);

    /// <summary>This member no longer leads Raft.</summary>
    void OnCeasedCoordinator(long raftTerm);

    /// <summary>A member (this one or another) is now known to lead Raft, or null while none is known.</summary>
    void OnCoordinatorChanged(string? member);

    /// <summary>A member's message was rejected because its Raft term is implausibly far ahead.</summary>
    void OnRaftTermRefused(string member);

    /// <summary>The log failed because of a disk error or corrupt state. This process must stop acting and exit.</summary>
    void OnFailed(Exception error);
}
