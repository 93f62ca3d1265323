using Failover.Diagnostics;
using Failover.Leases;
using Failover.Sessions;
using Microsoft.Extensions.Logging;

namespace Failover.Driver;

/// <summary>
/// Maintains and publishes the session's lease as the core directs (rules 1 and 5). For the loop thread only, except that
/// <c>onExpired</c> is called on the watchdog's thread and must not block.
/// </summary>
internal sealed class SessionLeaseKeeper(
    Timing timing,
    TimeProvider timeProvider,
    LeaseWatchdog watchdog,
    ThreadPoolMonitor threadPool,
    CurrentLease current,
    FailoverMetrics metrics,
    ILogger logger,
    Action<SessionId> onExpired)
{
    private SessionId _session;
    private DateTimeOffset _since;
    private DateTimeOffset? _renewalSentAt;

    public LeaseDiagnosis Diagnosis { get; } = new(timing, timeProvider, watchdog, threadPool, logger);

    /// <summary>The lease of the current session, or null.</summary>
    public SessionLease? Current => current.Value;

    /// <summary>Records a renewal that is about to be sent.</summary>
    public void OnRenewalSent()
    {
        _renewalSentAt = FailoverActivity.HasListeners ? timeProvider.GetUtcNow() : null;
        Diagnosis.OnRenewalSent();
    }

    /// <summary>Extends the session's lease to the coordinator's deadline, on the driver's clock. A new session gets a new lease.</summary>
    /// <returns>Whether the session is new.</returns>
    public bool Extend(SessionId session, TimeSpan until)
    {
        if (_renewalSentAt is { } sentAt)
        {
            _renewalSentAt = null;
            FailoverActivity.Record("renewal", sentAt, timeProvider.GetUtcNow(), ("failover.session", session.ToString()));
        }

        var timestamp = timeProvider.ToTimestampTicks(until);
        if (current.Value is { } lease && _session == session)
        {
            metrics.Renewed(confirmed: lease.TryExtend(timestamp));
            Diagnosis.OnConfirmed(lease);
            return false;
        }

        _session = session;
        _since = timeProvider.GetUtcNow();
        lease = new SessionLease(timeProvider, timestamp, timing.SafetyMargin);
        metrics.Renewed(confirmed: lease.IsValid);
        current.Value = lease;
        watchdog.Watch(lease, () => onExpired(session));
        Diagnosis.OnConfirmed(lease);
        return true;
    }

    /// <summary>Ends the lease of whichever session has one.</summary>
    public void EndCurrent(string reason) => End(_session, reason);

    /// <summary>Ends the session's lease, and every leadership under it.</summary>
    /// <returns>False if the session had no lease.</returns>
    public bool End(SessionId session, string reason)
    {
        if (current.Value is not { } lease || _session != session)
        {
            return false;
        }

        lease.End(reason);

        // Whatever ended the session, the log's vacancies may never arrive. They are waited for only until the lease's deadline.
        watchdog.Watch(() => lease.ExpiresAt, () => onExpired(session));
        FailoverActivity.Record(
            "session", _since, timeProvider.GetUtcNow(), ("failover.session", session.ToString()), ("failover.reason", reason));
        current.Value = null;
        Diagnosis.OnEnded();
        return true;
    }
}
