namespace Failover.Configuration;

/// <summary>The settings of one registration of an <see cref="ILeaderRound"/>.</summary>
internal sealed record LoopSettings(TimeSpan Interval, TimeSpan RetryPeriod, int? MaxConcurrency)
{
    /// <summary>Validates the arguments of a call of <c>AddLeaderLoop</c>.</summary>
    /// <exception cref="ArgumentOutOfRangeException">A time or the limit is invalid.</exception>
    public static LoopSettings Create(string call, TimeSpan interval, Action<LeaderLoopOptions>? configure)
    {
        if (interval < TimeSpan.FromMilliseconds(1))
        {
            throw new ArgumentOutOfRangeException(
                nameof(interval),
                interval,
                $"{call}: the interval must be from 1 ms to 1 hour. Pass the time between the starts of rounds, or use a LeaderService " +
                "for work that runs once in each term.");
        }

        if (interval > TimeSpan.FromHours(1))
        {
            throw new ArgumentOutOfRangeException(
                nameof(interval),
                interval,
                $"{call}: the interval must be from 1 ms to 1 hour. Every term starts a round, so the work would also run after each " +
                "deployment. If running more often is harmless, use one hour. Otherwise, see \"Scheduled jobs\" in " +
                "docs/guides/scheduled-jobs.md.");
        }

        var options = new LeaderLoopOptions();
        configure?.Invoke(options);
        if (options.RetryPeriod < TimeSpan.Zero || options.RetryPeriod > TimeSpan.FromDays(1))
        {
            throw new ArgumentOutOfRangeException(
                nameof(configure),
                options.RetryPeriod,
                $"{call}: RetryPeriod must be from zero, for no retries, to 1 day. Remove the setting to use the default of 30 s.");
        }

        if (options.MaxConcurrency < 1)
        {
            throw new ArgumentOutOfRangeException(
                nameof(configure), options.MaxConcurrency, $"{call}: MaxConcurrency must be at least 1. Remove the setting for no limit.");
        }

        return new LoopSettings(interval, options.RetryPeriod, options.MaxConcurrency);
    }
}
