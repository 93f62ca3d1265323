namespace Failover.Diagnostics;

/// <summary>Exponential backoff for restarting a failed service. The delay doubles with each consecutive failure.</summary>
internal readonly record struct RestartDelay(TimeSpan First, TimeSpan Max)
{
    // The first delay is at least 1 ms and the maximum is at most 1 h (less than 2^22 ms), so further doublings could only overflow.
    private const int MaxDoublings = 22;

    /// <summary>The delay after the given number of consecutive failures, starting at 1.</summary>
    public TimeSpan After(int consecutiveFailures)
    {
        var delay = First * Math.Pow(2, Math.Min(consecutiveFailures - 1, MaxDoublings));
        return delay < Max ? delay : Max;
    }
}
