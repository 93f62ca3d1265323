namespace Failover.Raft;

/// <summary>The ordered, durable log that all members share. All other code uses Raft only through this interface.</summary>
internal interface IReplicatedLog : IAsyncDisposable
{
    /// <summary>
    /// Opens the data directory, restores the state machine from its snapshot and log, and joins the cluster.
    /// Does not wait for a coordinator.
    /// </summary>
    Task StartAsync(CancellationToken cancellationToken);

    /// <summary>The highest Raft term that this member knows; 0 before it starts.</summary>
    long RaftTerm { get; }

    /// <inheritdoc cref="ElectionTimeouts.AreElectionsSlow"/>
    bool AreElectionsSlow => false;

    /// <summary>Whether an entry is being appended to this member's log, or has been appended but not yet applied.</summary>
    bool HasUnappliedEntry => false;

    /// <summary>For how long this member has been connected to a majority of the voters; null if that is unknown.</summary>
    TimeSpan? MajorityConnectedFor => null;

    /// <summary>Whether this member's Raft channel to a voter is open.</summary>
    bool HasChannelTo(string voter) => false;

    /// <summary>
    /// Appends an entry of at most 4 MiB, and returns its index when it is committed and applied to this member's state machine. After a
    /// cancellation, the entry may still be committed.
    /// </summary>
    /// <exception cref="NotCoordinatorException">
    /// This member does not lead in that Raft term, or no longer does. The entry may still be committed.
    /// </exception>
    Task<long> ProposeAsync(ReadOnlyMemory<byte> entry, long raftTerm, CancellationToken cancellationToken);

    /// <summary>Confirms with a majority that this member was the leader in the Raft term at some instant after the call.</summary>
    /// <remarks>An urgent call sends a heartbeat immediately instead of waiting for the next one.</remarks>
    /// <returns>False if the leadership could not be confirmed, for any reason.</returns>
    Task<bool> ConfirmLeadershipAsync(long raftTerm, bool isUrgent, CancellationToken cancellationToken);

    /// <summary>Resigns if this member is the Raft leader, and completes when the observer has been notified.</summary>
    Task ResignAsync(CancellationToken cancellationToken);

    /// <summary>
    /// Starts an election without waiting for the election timeout, because the coordinator is known to be gone. Does not wait.
    /// </summary>
    /// <param name="coordinator">The lost coordinator. The call is ignored if that is this member.</param>
    /// <param name="raftTerm">
    /// The Raft term from which it has resigned, or null if it has crashed in the last one in which this member saw it lead. The call is
    /// ignored if that term has ended.
    /// </param>
    /// <param name="rank">The number of members that campaign before this one.</param>
    void ReplaceCoordinator(string coordinator, long? raftTerm, int rank);
}
