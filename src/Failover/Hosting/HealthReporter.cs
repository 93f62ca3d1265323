using Failover.Configuration;
using Failover.Diagnostics;
using Failover.Driver;
using Failover.Leases;
using Failover.Membership;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Failover.Hosting;

/// <summary>
/// Runs the health checks periodically, and reports this member as unhealthy once they have failed or timed out for longer than the grace
/// period. A new process is ineligible until its checks pass, unless an election would have no leader without it.
/// </summary>
/// <remarks>
/// An <see cref="IHealthCheckPublisher"/> would not do: all publishers share the application's interval, which is at least a second, and
/// receive all checks.
/// </remarks>
internal sealed class HealthReporter(
    HealthCheckRunner healthChecks,
    FailoverRegistrations registrations,
    ClusterSettings settings,
    DriverSettings driverSettings,
    IMemberDriver driver,
    ClusterFeed feed,
    [FromKeyedServices(FailoverClock.Key)] TimeProvider timeProvider,
    GuardedLoggerFactory loggers) : BackgroundService
{
    private const string NotPassedYet = "its health checks have not passed yet";

    private static readonly TimeSpan MinTimeout = TimeSpan.FromSeconds(1);

    /// <summary>How long a check that has timed out may continue before it is cancelled, so that it can run again.</summary>
    private static readonly TimeSpan CancellationDelay = TimeSpan.FromSeconds(30);

    private readonly ILogger _logger = loggers.CreateLogger(LogCategories.HealthReporter);

    /// <summary>
    /// Keeps <see cref="_reported"/> in step with the driver and guards the policy wait, because the checks and the wait for a vacancy run
    /// concurrently.
    /// </summary>
    private readonly Lock _gate = new();

    private readonly PolicyWait _policyWait = new(timeProvider);

    private volatile Reported _reported;
    private TimeSpan? _completedPolicyWait;
    private long? _unhealthySince;
    private bool _hasPassed;
    private Task<string?>? _check;

    private enum Reported
    {
        Starting,
        Healthy,
        Unhealthy,
    }

    /// <inheritdoc />
    public override Task StartAsync(CancellationToken cancellationToken)
    {
        foreach (var tag in registrations.HealthCheckTags ?? Enumerable.Empty<string>())
        {
            if (!healthChecks.Registered.Any(check => HealthCheckTags.Selects([tag], check)))
            {
                _logger.HealthTagSelectsNothing(tag, HealthCheckTags.HintFor(tag, healthChecks.Registered));
            }
        }

        // The member joins after all hosted services have started, so its first handshake already carries this report.
        Report(Reported.Starting, NotPassedYet);
        return base.StartAsync(cancellationToken);
    }

    /// <inheritdoc />
    protected override Task ExecuteAsync(CancellationToken stoppingToken)
    {
        var checks = new SupervisedLoop("health checks", CheckAsync, timeProvider, _logger)
        {
            Interval = () => settings.HealthCheckInterval,
            StartsImmediately = true,
        };
        return Task.WhenAll(checks.RunAsync(stoppingToken), BecomeEligibleIfNeededAsync(stoppingToken));
    }

    /// <summary>Without this, a check that passes only after a leader's work would keep the election vacant forever.</summary>
    private async Task BecomeEligibleIfNeededAsync(CancellationToken stoppingToken)
    {
        while (_reported == Reported.Starting && !stoppingToken.IsCancellationRequested)
        {
            var changed = feed.NextChange;
            if (FindElectionInNeed() is { } election && TryEndStart())
            {
                _logger.EligibleBeforeHealthy(election);
                return;
            }

            await changed.WaitAsync(GetRemainingPolicyWait(), timeProvider, stoppingToken)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private string? FindElectionInNeed()
    {
        var state = feed.State;
        lock (_gate)
        {
            _policyWait.Observe(UnattendedElections.ListPlannedVacancies(state, driverSettings.Session));
            return _policyWait.Elapsed >= settings.PolicyTimeout
                ? _policyWait.Election
                : UnattendedElections.Find(state, driverSettings.Session)?.Name;
        }
    }

    private TimeSpan GetRemainingPolicyWait()
    {
        lock (_gate)
        {
            if (_policyWait.Election is null)
            {
                return Timeout.InfiniteTimeSpan;
            }

            // Timers count whole milliseconds, and one that rounded down to zero would make the loop spin.
            var remaining = settings.PolicyTimeout - _policyWait.Elapsed;
            return TimeSpan.FromMilliseconds(Math.Max(0, Math.Ceiling(remaining.TotalMilliseconds)));
        }
    }

    private bool TryEndStart()
    {
        lock (_gate)
        {
            if (_reported != Reported.Starting)
            {
                return false;
            }

            _completedPolicyWait = _policyWait.Elapsed;
            Report(Reported.Healthy, reason: null);
            return true;
        }
    }

    private void Report(Reported health, string? reason)
    {
        lock (_gate)
        {
            _reported = health;
            driver.ReportHealth(health == Reported.Healthy, reason);
        }
    }

    private async Task CheckAsync(CancellationToken stoppingToken)
    {
        var started = timeProvider.GetTimestamp();
        var timeout = settings.UnhealthyGracePeriod > MinTimeout ? settings.UnhealthyGracePeriod : MinTimeout;

        // Run on the thread pool, because a check may block before it awaits. A hung check is awaited again, so that none pile up.
        var check = _check ??= Task.Run(() => FindProblemAsync(timeout + CancellationDelay, stoppingToken), CancellationToken.None);
        await ((Task)check).WaitAsync(timeout, timeProvider, stoppingToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        stoppingToken.ThrowIfCancellationRequested();
        if (check.IsCompleted)
        {
            _check = null;
            Evaluate(await check.ConfigureAwait(false), started);
        }
        else
        {
            Evaluate($"the health checks did not answer within {timeout.TotalSeconds:0.###} s", started);
        }
    }

    /// <summary>Returns the current health problem, or null. Never throws.</summary>
    private async Task<string?> FindProblemAsync(TimeSpan limit, CancellationToken stoppingToken)
    {
        using var timeout = new CallTimeout(limit, timeProvider, stoppingToken);
        try
        {
            var report = await healthChecks.RunAsync(Counts, timeout.Token).ConfigureAwait(false);
            return report.Status == HealthStatus.Unhealthy ? Describe(report) : null;
        }
#pragma warning disable CA1031 // A check's constructor may throw anything, which makes this member unhealthy.
        catch (Exception error)
#pragma warning restore CA1031
        {
            return $"the health checks failed: {SecretMask.Apply(error.Message)}";
        }
    }

    private bool Counts(HealthCheckRegistration check) => HealthCheckTags.Selects(registrations.HealthCheckTags, check);

    private static string Describe(HealthReport report) => string.Join(
        "; ",
        report.Entries
            .Where(entry => entry.Value.Status == HealthStatus.Unhealthy)
            .Select(entry => $"{entry.Key}: {SecretMask.Apply(entry.Value.Description ?? entry.Value.Exception?.Message ?? "unhealthy")}"));

    private void Evaluate(string? problem, long startedAt)
    {
        if (problem is null)
        {
            if (_unhealthySince is not null)
            {
                _logger.HealthyAgain();
            }

            if (_reported != Reported.Healthy)
            {
                Report(Reported.Healthy, reason: null);
            }

            _unhealthySince = null;
            _hasPassed = true;
            return;
        }

        if (_unhealthySince is null)
        {
            _unhealthySince = startedAt;
            if (_hasPassed)
            {
                _logger.BecameUnhealthy(LogText.Of(problem), settings.UnhealthyGracePeriod.TotalSeconds);
            }
            else
            {
                _logger.NotHealthyYet(LogText.Of(problem));
            }
        }

        var elapsed = timeProvider.GetElapsedTime(_unhealthySince.Value);
        if (_reported != Reported.Unhealthy && elapsed >= GetGracePeriod())
        {
            _logger.StayedUnhealthy(elapsed.TotalSeconds, LogText.Of(problem));
            Report(Reported.Unhealthy, problem);
        }
    }

    /// <summary>The policy wait extends the first grace period, because a check that needs a leader's work cannot pass meanwhile.</summary>
    private TimeSpan GetGracePeriod()
    {
        if (_hasPassed)
        {
            return settings.UnhealthyGracePeriod;
        }

        lock (_gate)
        {
            return settings.UnhealthyGracePeriod + (_completedPolicyWait ?? _policyWait.Elapsed);
        }
    }
}
