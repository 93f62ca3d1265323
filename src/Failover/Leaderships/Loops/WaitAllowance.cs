using Failover.Leases;

namespace Failover.Leaderships;

/// <summary>
/// Measures the part of a wait for one of the <see cref="RoundSlots"/> that does not count toward the progress timeout. Thread-safe.
/// </summary>
/// <remarks>
/// Waiting counts only after the loop's running rounds have gone a whole timeout without a completion or a report. A long queue of healthy
/// keys therefore fails none, and a few hung keys fail alone. A new term does not renew the allowance, so if all rounds hang, each later
/// term fails after one timeout, as it would without a limit.
/// </remarks>
internal sealed class WaitAllowance(TimeSpan timeout, TimeProvider clock)
{
    private readonly Lock _gate = new();
    private long _remaining = clock.ToTimestampTicks(timeout);
    private long _used;
    private long _updatedAt;
    private bool _isRunning;

    /// <summary>The total in timestamp ticks. Its increase during a wait is the part of that wait that does not count.</summary>
    public long Used
    {
        get
        {
            lock (_gate)
            {
                Update();
                return _used;
            }
        }
    }

    /// <summary>Records whether any round holds a slot. Time without one uses no allowance.</summary>
    public void SetRunning(bool isRunning)
    {
        lock (_gate)
        {
            Update();
            _isRunning = isRunning;
        }
    }

    /// <summary>Call it when a running round completes or reports progress.</summary>
    public void Renew()
    {
        lock (_gate)
        {
            Update();
            _remaining = clock.ToTimestampTicks(timeout);
        }
    }

    private void Update()
    {
        var now = clock.GetTimestamp();
        if (_isRunning)
        {
            var used = Math.Min(now - _updatedAt, _remaining);
            _remaining -= used;
            _used += used;
        }

        _updatedAt = now;
    }
}
