using Failover.Sessions;

namespace Failover.Configuration;

/// <summary>Validates the range of each timing setting and the relations between them.</summary>
internal static class TimingRules
{
    public static readonly TimeSpan MinElectionTimeout = TimeSpan.FromMilliseconds(30);

    private static readonly TimeSpan MinLease = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan Millisecond = TimeSpan.FromMilliseconds(1);
    private static readonly TimeSpan Minute = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan FiveMinutes = TimeSpan.FromMinutes(5);
    private static readonly TimeSpan Hour = TimeSpan.FromHours(1);
    private static readonly TimeSpan Day = TimeSpan.FromDays(1);

    public static void Check(FailoverOptions options, ConfigurationProblems problems)
    {
        CheckRanges(options, problems);

        // Extreme values are already reported, and would overflow the checks below.
        TimeSpan[] related =
        [
            options.LeaseDuration, options.RenewalInterval, options.ElectionTimeoutLower, options.ElectionTimeoutUpper,
            options.RequestTimeout, options.ConnectTimeout, options.LeaseSafetyMargin,
        ];
        if (options.LeaseDuration >= MinLease && related.All(span => span >= TimeSpan.Zero && span <= Day))
        {
            var timing = options.TimingFor(options.LeaseDuration);
            CheckElectionTimeouts(timing, problems);
            CheckLease(timing, problems);
            CheckMinLease(timing, options, problems);
        }
    }

    /// <summary>Whether the timings satisfy all relations between them.</summary>
    public static bool IsConsistent(Timing timing)
    {
        var problems = new ConfigurationProblems("");
        CheckElectionTimeouts(timing, problems);
        CheckLease(timing, problems);
        return problems.Messages.Count == 0 && timing.Lease >= timing.MinLease;
    }

    private static void CheckRanges(FailoverOptions options, ConfigurationProblems problems)
    {
        problems.CheckRange(nameof(options.LeaseDuration), options.LeaseDuration, MinLease, FiveMinutes);
        problems.CheckRange(nameof(options.RenewalInterval), options.RenewalInterval, TimeSpan.FromMilliseconds(10), FiveMinutes);
        problems.CheckRange(nameof(options.ElectionTimeoutLower), options.ElectionTimeoutLower, MinElectionTimeout, Minute);
        problems.CheckRange(nameof(options.ElectionTimeoutUpper), options.ElectionTimeoutUpper, MinElectionTimeout, Minute);
        problems.CheckRange(nameof(options.RequestTimeout), options.RequestTimeout, Millisecond, Minute);
        problems.CheckRange(nameof(options.ConnectTimeout), options.ConnectTimeout, Millisecond, Minute);
        problems.CheckRange(nameof(options.ClockRateTolerance), options.ClockRateTolerance, 0, 0.5);
        problems.CheckRange(nameof(options.LeaseSafetyMargin), options.LeaseSafetyMargin, Millisecond, FiveMinutes);
        problems.CheckRange(nameof(options.ConfirmTimeout), options.ConfirmTimeout, Millisecond, FiveMinutes);
        problems.CheckRange(nameof(options.OperationTimeout), options.OperationTimeout, TimeSpan.FromMilliseconds(100), FiveMinutes);
        problems.CheckRange(nameof(options.PolicyTimeout), options.PolicyTimeout, Millisecond, FiveMinutes);
        problems.CheckRange(nameof(options.ShutdownHandOverTimeout), options.ShutdownHandOverTimeout, TimeSpan.Zero, Hour);
        problems.CheckRange(nameof(options.UnhealthyGracePeriod), options.UnhealthyGracePeriod, TimeSpan.Zero, Hour);
        problems.CheckRange(nameof(options.HealthCheckInterval), options.HealthCheckInterval, TimeSpan.FromMilliseconds(10), Hour);
        problems.CheckRange(nameof(options.MaxThreadPoolDelay), options.MaxThreadPoolDelay, TimeSpan.Zero, Hour);
        problems.CheckRange("Quarantine:AfterResignation", options.Quarantine.AfterResignation, TimeSpan.Zero, Day);
        problems.CheckRange("Quarantine:AfterServiceFailure", options.Quarantine.AfterServiceFailure, TimeSpan.Zero, Day);
    }

    private static void CheckElectionTimeouts(Timing timing, ConfigurationProblems problems)
    {
        var lower = timing.LowerElectionTimeout;
        if (lower >= timing.UpperElectionTimeout)
        {
            problems.Add(
                nameof(FailoverOptions.ElectionTimeoutLower),
                lower,
                $"must be less than {problems.Key(nameof(FailoverOptions.ElectionTimeoutUpper))} " +
                $"({Show(timing.UpperElectionTimeout)}); voters that time out together split the vote.");
        }

        CheckThird(nameof(FailoverOptions.RequestTimeout), timing.RequestTimeout);
        CheckThird(nameof(FailoverOptions.ConnectTimeout), timing.ConnectTimeout);

        void CheckThird(string key, TimeSpan value)
        {
            if (value > lower / 3)
            {
                problems.Add(
                    key,
                    value,
                    $"must be at most a third of {problems.Key(nameof(FailoverOptions.ElectionTimeoutLower))} " +
                    $"({Show(lower)} / 3 = {Show(lower / 3)}), " +
                    "so that a round of voting ends before the next one starts. " +
                    $"Lower it to {Show(lower / 3)}, or raise {nameof(FailoverOptions.ElectionTimeoutLower)} to {Show(value * 3)}.");
            }
        }
    }

    private static void CheckLease(Timing timing, ConfigurationProblems problems)
    {
        var lease = timing.Lease;
        var quarter = lease / 4;
        if (timing.RenewalInterval > quarter)
        {
            problems.Add(
                nameof(FailoverOptions.RenewalInterval),
                timing.RenewalInterval,
                $"must be at most a quarter of {problems.Key(nameof(FailoverOptions.LeaseDuration))} " +
                $"({Show(lease)} / 4 = {Show(quarter)}), " +
                "so that the lease survives a few lost renewals. " +
                $"Lower it to {Show(quarter)}, or raise {nameof(FailoverOptions.LeaseDuration)} to {Show(timing.RenewalInterval * 4)}.");
        }

        var half = lease / 2;
        if (timing.SafetyMargin >= half)
        {
            problems.Add(
                nameof(FailoverOptions.LeaseSafetyMargin),
                timing.SafetyMargin,
                $"must be less than half of {problems.Key(nameof(FailoverOptions.LeaseDuration))} ({Show(lease)} / 2 = {Show(half)}).");
        }
    }

    private static void CheckMinLease(Timing timing, FailoverOptions options, ConfigurationProblems problems)
    {
        if (timing.Lease >= timing.MinLease)
        {
            return;
        }

        // Derived timings grow with the lease, and so does the minimum.
        var enough = timing.MinLease;
        while (options.TimingFor(enough).MinLease > enough)
        {
            enough = options.TimingFor(enough).MinLease;
        }

        var alternative = timing.Lease < Timing.Default.Lease
            ? "remove the other timings, which are then derived from the lease"
            : "lower ElectionTimeoutUpper";
        problems.Add(
            nameof(FailoverOptions.LeaseDuration),
            timing.Lease,
            "must be at least 4 x ElectionTimeoutUpper + 2 x RenewalInterval + LeaseSafetyMargin " +
            $"(4 x {Show(timing.UpperElectionTimeout)} + 2 x {Show(timing.RenewalInterval)} + " +
            $"{Show(timing.SafetyMargin)} = {Show(timing.MinLease)}), " +
            $"or leaders are lost whenever the coordinator fails. Raise it to {Show(enough)}, or {alternative}.");
    }

    private static string Show(TimeSpan span) => ConfigurationProblems.Show(span);
}
