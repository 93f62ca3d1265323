namespace Failover.Administration;

/// <summary>The alerts that one receiver has not accepted, and whose problems have not been resolved. Thread-safe.</summary>
internal sealed class UndeliveredAlerts(TimeProvider time)
{
    private readonly Lock _lock = new();
    private readonly long _began = time.GetTimestamp();

    /// <summary>The alerts in the delivery queue, by id. An id is never both here and in <see cref="_postponed"/>.</summary>
    private readonly Dictionary<string, Alert> _queued = new(StringComparer.Ordinal);

    private readonly Dictionary<string, Postponed> _postponed = new(StringComparer.Ordinal);

    public int PostponedCount
    {
        get
        {
            lock (_lock)
            {
                return _postponed.Count;
            }
        }
    }

    /// <summary>Tracks an alert or, for a resolution, forgets the alerts that it ends.</summary>
    public void OnQueued(Alert alert)
    {
        lock (_lock)
        {
            foreach (var id in alert.Ends ?? [alert.Id])
            {
                _queued.Remove(id);
                _postponed.Remove(id);
            }

            if (alert.Ends is null)
            {
                _queued.Add(alert.Id, alert);
            }
        }
    }

    public void OnDelivered(Alert alert)
    {
        lock (_lock)
        {
            _ = TryDequeue(alert);
        }
    }

    /// <summary>Makes an alert due again after the delay, unless it was resolved while it was queued.</summary>
    public void Postpone(Alert alert, TimeSpan delay)
    {
        lock (_lock)
        {
            if (TryDequeue(alert))
            {
                _postponed.Add(alert.Id, new Postponed(alert, time.GetElapsedTime(_began) + delay));
            }
        }
    }

    /// <summary>Returns the alert that has been due the longest, or null.</summary>
    /// <param name="hasSession">If false, alerts about elections and voters wait, because another member may have resolved them.</param>
    public Alert? FindDue(bool hasSession)
    {
        var now = time.GetElapsedTime(_began);
        lock (_lock)
        {
            return _postponed.Values
                .Where(one => one.DueAt <= now && (hasSession || one.Alert is { Election: null, Voter: null }))
                .MinBy(one => one.DueAt)?.Alert;
        }
    }

    /// <summary>Compares instances, because a problem that returns after its resolution can have the same id.</summary>
    private bool TryDequeue(Alert alert) => ReferenceEquals(_queued.GetValueOrDefault(alert.Id), alert) && _queued.Remove(alert.Id);

    private sealed record Postponed(Alert Alert, TimeSpan DueAt);
}
