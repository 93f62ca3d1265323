namespace Failover.AspNetCore.Routing;

/// <summary>
/// A token bucket for each caller, which holds one minute's permits. The buckets are computed from the clock, because the framework's
/// partitioned limiter runs a timer ten times a second, even without requests. Thread-safe.
/// </summary>
internal sealed class TokenBuckets(int maxPerMinute, TimeProvider clock)
{
    private const int SecondsPerMinute = 60;

    private static readonly TimeSpan Minute = TimeSpan.FromMinutes(1);

    /// <summary>Sequential requests are throttled instead of rejected, unless the limit is below one a second.</summary>
    private readonly TimeSpan _maxWait = maxPerMinute < SecondsPerMinute ? TimeSpan.Zero : TimeSpan.FromSeconds(5);

    private readonly long _createdAt = clock.GetTimestamp();
    private readonly Lock _gate = new();

    /// <summary>When each caller's bucket is full again, as the time since creation. A caller without an entry has a full bucket.</summary>
    private readonly Dictionary<string, TimeSpan> _fullAt = [];
    private TimeSpan _prunedAt;

    /// <summary>The number of callers in memory. All were active within about two minutes of the latest request.</summary>
    public int CallerCount
    {
        get
        {
            lock (_gate)
            {
                return _fullAt.Count;
            }
        }
    }

    /// <summary>Takes permits from a caller's bucket, and waits for missing ones. Returns false at once if the wait is too long.</summary>
    public async ValueTask<bool> TryTakeAsync(string caller, int permits, CancellationToken cancellationToken)
    {
        var refillTime = TimeSpan.FromTicks(Minute.Ticks * permits / maxPerMinute);
        if (!TryReserve(caller, refillTime, out var wait))
        {
            return false;
        }

        if (wait <= TimeSpan.Zero)
        {
            return true;
        }

        try
        {
            await Task.Delay(wait, clock, cancellationToken);
            return true;
        }
        catch (OperationCanceledException)
        {
            Refund(caller, refillTime);
            throw;
        }
    }

    private bool TryReserve(string caller, TimeSpan refillTime, out TimeSpan wait)
    {
        lock (_gate)
        {
            var now = clock.GetElapsedTime(_createdAt);
            if (now - _prunedAt >= Minute)
            {
                RemoveFullBuckets(now);
            }

            var earlier = _fullAt.GetValueOrDefault(caller);
            var fullAt = (earlier > now ? earlier : now) + refillTime;
            wait = fullAt - now - Minute;
            if (wait > _maxWait)
            {
                return false;
            }

            _fullAt[caller] = fullAt;
            return true;
        }
    }

    private void Refund(string caller, TimeSpan refillTime)
    {
        lock (_gate)
        {
            if (_fullAt.TryGetValue(caller, out var fullAt))
            {
                _fullAt[caller] = fullAt - refillTime;
            }
        }
    }

    private void RemoveFullBuckets(TimeSpan now)
    {
        _prunedAt = now;
        foreach (var (caller, fullAt) in _fullAt)
        {
            if (fullAt <= now)
            {
                _fullAt.Remove(caller);
            }
        }

        _fullAt.TrimExcess();
    }
}
