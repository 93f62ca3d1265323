using Failover.Diagnostics;

namespace Failover.Hosting;

/// <summary>
/// One election's application side. The driver's loop thread calls; every call only enqueues, and never blocks or throws.
/// </summary>
internal interface IElectionObserver
{
    /// <summary>The term, the leader or the vacancy changed. Called for every change, in order.</summary>
    /// <param name="snapshot">What is so now.</param>
    /// <param name="among">The vacancies that began with this one, where they are many; for the log.</param>
    void OnChanged(ElectionSnapshot snapshot, ManyVacancies? among = null);

    /// <summary>This process leads from now on, while <paramref name="lease"/> runs.</summary>
    void OnLeadershipBegan(long term, SessionLease lease);

    /// <summary>
    /// Stop (hand-over, resignation, drain, shutdown): the token is cancelled, the services are stopped, and
    /// <see cref="IMemberDriver.ReportReleased"/> tells when they have ended. Until then the leadership is still held.
    /// </summary>
    void OnReleaseRequested(long term, string reason);

    /// <summary>The leadership is over now, whatever its services still do.</summary>
    void OnLeadershipEnded(long term, string reason);

    /// <summary>This process has moved to another history of the cluster, whose terms may be lower than those seen so far.</summary>
    void OnHistoryEnded();
}
