using System.Runtime.ExceptionServices;
using Failover.Sessions;

namespace Failover.Leases;

/// <summary>
/// The time for which this process may act on its session without another confirmed renewal (rule 5). All leaderships of the session share
/// it. Thread-safe; the reads behind <see cref="Leadership.IsHeld"/> are lock-free.
/// </summary>
/// <remarks>
/// A safety margin is subtracted from every grant, so the lease expires locally before the coordinator can consider it expired. Expiry is
/// latched: once any thread has observed it, no renewal can revive the lease (rule 1).
/// </remarks>
internal sealed class SessionLease
{
    private readonly Lock _gate = new();
    private readonly long _margin;
    private HashSet<Action<string>>? _endHandlers = [];

    // The expiry timestamp. After the lease has ended, its bitwise complement, which is negative.
    private long _state;

    /// <summary>Creates a lease that has just been granted.</summary>
    /// <param name="timeProvider">The monotonic clock, which counts suspend time.</param>
    /// <param name="until">The timestamp of that clock until which the coordinator waits for this session.</param>
    /// <param name="safetyMargin">How much earlier this process stops acting.</param>
    public SessionLease(TimeProvider timeProvider, long until, TimeSpan safetyMargin)
    {
        TimeProvider = timeProvider;
        SafetyMargin = safetyMargin;
        _margin = timeProvider.ToTimestampTicks(safetyMargin);
        _state = Math.Max(0, until - _margin);
    }

    /// <summary>Raised after each confirmed renewal, on the thread that confirmed it. A handler must not block or throw.</summary>
    public event Action? Extended;

    /// <summary>The clock that the lease is measured with.</summary>
    public TimeProvider TimeProvider { get; }

    /// <summary>How long before the coordinator's deadline this process stops acting.</summary>
    public TimeSpan SafetyMargin { get; }

    /// <summary>
    /// The timestamp at which this process stops acting unless the lease is extended. Keeps its value after the lease ends.
    /// </summary>
    public long ExpiresAt
    {
        get
        {
            var state = Volatile.Read(ref _state);
            return state < 0 ? ~state : state;
        }
    }

    /// <summary>Whether subscribers have been notified that the lease ended.</summary>
    public bool IsEndNotified => Volatile.Read(ref _endHandlers) is null;

    /// <summary>Whether this process may act at this instant. Reads the clock at each call.</summary>
    public bool IsValid => ReadValid() >= 0;

    /// <summary>How much longer <see cref="IsValid"/> stays true without another extension; zero after the end.</summary>
    public TimeSpan Remaining
    {
        get
        {
            var expiresAt = ReadValid();
            var remaining = TimeProvider.GetElapsedTime(TimeProvider.GetTimestamp(), expiresAt);
            return expiresAt < 0 || remaining < TimeSpan.Zero ? TimeSpan.Zero : remaining;
        }
    }

    /// <summary>Returns the timestamp at which the next renewal counts as late, unless the lease is extended first.</summary>
    public long LateAt(Timing timing) =>
        ExpiresAt + _margin - TimeProvider.ToTimestampTicks(timing.Lease - timing.RenewalInterval - timing.MaxConfirmationTime);

    /// <summary>Extends the lease after a confirmed renewal. Never shortens it.</summary>
    /// <param name="untilTimestamp">
    /// The timestamp until which the coordinator waits: the renewal's send time plus the lease duration.
    /// </param>
    /// <returns>False if the lease, and therefore every leadership under it, has already ended.</returns>
    public bool TryExtend(long untilTimestamp)
    {
        var extended = untilTimestamp - _margin;
        while (true)
        {
            var current = ReadValid();
            if (current < 0)
            {
                return false;
            }

            // The exchange fails if another thread has observed expiry in the meantime, so the lease cannot be revived.
            if (extended <= current || Interlocked.CompareExchange(ref _state, extended, current) == current)
            {
                Extended?.Invoke();
                return true;
            }
        }
    }

    /// <summary>Ends the lease now, and every leadership under it.</summary>
    public void End(string reason)
    {
        long state;
        while ((state = Volatile.Read(ref _state)) >= 0)
        {
            Interlocked.CompareExchange(ref _state, ~state, state);
        }

        NotifyEnded(reason);
    }

    /// <summary>
    /// Registers a callback that runs once when the lease ends, or immediately if it has ended. The callback must not block.
    /// </summary>
    public void OnEnded(Action<string> callback)
    {
        lock (_gate)
        {
            if (_endHandlers is not null)
            {
                _endHandlers.Add(callback);
                return;
            }
        }

        callback("the session lease had already ended");
    }

    /// <summary>Removes a callback registered with <see cref="OnEnded"/>.</summary>
    public void Unsubscribe(Action<string> callback)
    {
        lock (_gate)
        {
            _endHandlers?.Remove(callback);
        }
    }

    /// <summary>Notifies all subscribers that the lease has ended, even if one of them throws.</summary>
    /// <returns>False if they were already notified.</returns>
    public bool NotifyEnded(string reason)
    {
        HashSet<Action<string>>? handlers;
        lock (_gate)
        {
            handlers = _endHandlers;
            _endHandlers = null;
        }

        ExceptionDispatchInfo? failure = null;
        foreach (var handler in handlers ?? [])
        {
            try
            {
                handler(reason);
            }
#pragma warning disable CA1031 // Rethrown once every leadership has ended. Completing a task throws if the pool cannot add a thread.
            catch (Exception error)
#pragma warning restore CA1031
            {
                failure ??= ExceptionDispatchInfo.Capture(error);
            }
        }

        failure?.Throw();
        return handlers is not null;
    }

    /// <summary>Returns the expiry timestamp of a valid lease, or a negative number. Latches any expiry that it observes.</summary>
    private long ReadValid()
    {
        while (true)
        {
            var state = Volatile.Read(ref _state);
            if (state < 0 || TimeProvider.GetTimestamp() < state)
            {
                return state;
            }

            if (Interlocked.CompareExchange(ref _state, ~state, state) == state)
            {
                return ~state;
            }
        }
    }
}
