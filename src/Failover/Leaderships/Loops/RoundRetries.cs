using Failover.Configuration;
using Failover.Diagnostics;

namespace Failover.Leaderships;

/// <summary>Schedules the retries of one series of failed rounds. Create it at the first failure. Not thread-safe.</summary>
internal sealed class RoundRetries(LoopSettings loop, RetryJitter jitter, TimeProvider time)
{
    private static readonly TimeSpan FirstDelay = TimeSpan.FromSeconds(1);

    private readonly RestartDelay _backoff = new(FirstDelay, loop.Interval > FirstDelay ? loop.Interval : FirstDelay);
    private readonly long _firstFailureAt = time.GetTimestamp();
    private bool _isLastScheduled;

    /// <summary>The number of retries that have been scheduled.</summary>
    public int Count { get; private set; }

    /// <summary>Returns false if the retry period is over. The last delay is shortened to end with that period.</summary>
    public bool TrySchedule(out TimeSpan delay)
    {
        var remaining = loop.RetryPeriod - time.GetElapsedTime(_firstFailureAt);

        // A timer can expire a few milliseconds early, which must not add a retry.
        if (_isLastScheduled || remaining <= TimeSpan.Zero)
        {
            delay = TimeSpan.Zero;
            return false;
        }

        var backoff = jitter.Apply(_backoff.After(++Count));
        _isLastScheduled = backoff >= remaining;
        delay = _isLastScheduled ? remaining : backoff;
        return true;
    }
}
