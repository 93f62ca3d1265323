using Failover.Leases;

namespace Failover.Driver;

/// <summary>
/// The application-facing side of an election. Called on the driver's loop thread, so methods only enqueue work and never block or throw.
/// </summary>
internal interface IElectionObserver
{
    /// <summary>The state that was last published to the application.</summary>
    ElectionSnapshot Current { get; }

    /// <summary>The term, the leader or the vacancy changed. Called for every change, in order.</summary>
    void OnChanged(ElectionSnapshot snapshot);

    /// <summary>This process is now the leader, for as long as <paramref name="lease"/> is valid.</summary>
    void OnLeadershipBegan(long term, SessionLease lease);

    /// <summary>
    /// Requests a release for a handover, resignation, drain or shutdown. Cancels the token, stops the services and calls
    /// <see cref="IMemberDriver.ReportReleased"/> when they have ended. The leadership is held until then.
    /// </summary>
    void OnReleaseRequested(long term, string reason);

    /// <summary>The leadership has ended, even if its services are still running.</summary>
    void OnLeadershipEnded(long term, string reason);

    /// <summary>
    /// The lease of one of this member's sessions has expired. If that session is still the published leader, this publishes a vacancy,
    /// because a partitioned member does not receive the log's. Idempotent.
    /// </summary>
    void OnLeaseExpired(long incarnation);

    /// <summary>This process has moved to another history of the cluster, whose terms may be lower than those seen so far.</summary>
    void OnHistoryEnded();
}
