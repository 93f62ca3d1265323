using Failover.Configuration;
using Failover.Diagnostics;
using Failover.Driver;
using Failover.Membership;
using Failover.Operations;
using Failover.Shared;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Failover.Leaderships;

/// <summary>
/// Runs one leader service of an election once per leadership, never concurrently, and applies the configured failure action. The service
/// is a <see cref="LeaderService"/> that is resolved from a new scope for each run.
/// </summary>
internal sealed class LeaderServiceRunner(
    ElectionUse use,
    ElectionOptions options,
    IServiceScopeFactory scopes,
    IMemberDriver driver,
    ServiceSupervisor supervisor,
    RepeatedErrors repeats,
    FailedHost host,
    ClusterFeed feed,
    FailoverMetrics metrics,
    TimeProvider timeProvider,
    ILogger logger)
{
    /// <summary>A service that returns sooner than this probably did not await its work.</summary>
    private static readonly TimeSpan MinRunTime = TimeSpan.FromMilliseconds(100);

    private static readonly DedicatedThreads StartThreads = new("Failover leader service");

    private readonly RestartDelay _restartDelay = new(options.RestartDelay, options.MaxRestartDelay);

    /// <summary>The leadership for which the service is running, or null.</summary>
    private volatile HeldLeadership? _runningFor;

    /// <summary>The partition that the service receives, or null in an ordinary election.</summary>
    public PartitionInfo? Partition { get; init; }

    /// <inheritdoc cref="ClusterSettings.MaxStopTime"/>
    public required TimeSpan MaxStopTime { get; init; }

    public ElectionUse Use => use;

    /// <summary>The name of the application's class.</summary>
    public string Service => use.Job.Name;

    /// <summary>The reason for resigning a term in which the service cannot start.</summary>
    public string EarlierRunReason => $"leader service {Service} is still running from an earlier term";

    /// <summary>Completes when no run is active or pending. Never faults.</summary>
    public Task Idle { get; private set; } = Task.CompletedTask;

    /// <summary>The leadership of the leader service in the current async flow, or null outside a leader service.</summary>
    public static HeldLeadership? CurrentLeadership => ServiceRun.Current?.Leadership;

    /// <summary>Whether the service is still running from a term before this one. Thread-safe.</summary>
    public bool IsRunningFromBefore(HeldLeadership leadership) => _runningFor is { } running && running != leadership;

    /// <summary>Starts the service as soon as its previous run has ended. Not thread-safe.</summary>
    /// <returns>A task that completes when the service has ended in this leadership, or will not start in it. Never faults.</returns>
    public Task Run(HeldLeadership leadership, CancellationToken lost)
    {
        var done = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var previous = Idle;
        Idle = Task.Run(async () =>
        {
            if (await WaitForPreviousRunAsync(previous, leadership).ConfigureAwait(false))
            {
                _runningFor = leadership;
                await RunUntilDoneAsync(leadership, lost).ConfigureAwait(false);
                _runningFor = null;
            }

            done.SetResult();
            await previous.ConfigureAwait(false);
        }, CancellationToken.None);
        return done.Task;
    }

    /// <summary>Waits for the previous run. Returns false if the leadership is asked to stop first.</summary>
    private async Task<bool> WaitForPreviousRunAsync(Task previous, HeldLeadership leadership)
    {
        if (previous.IsCompleted)
        {
            return true;
        }

        logger.ServiceWaitsForEarlierRun(leadership.Election, use.Job.Name, leadership.Term);
        try
        {
            await Task.WhenAny(previous, leadership.StopRequested).WaitAsync(options.StopTimeout, timeProvider).ConfigureAwait(false);
        }
        catch (TimeoutException)
        {
            Resign(leadership, EarlierRunReason);
            await Task.WhenAny(previous, leadership.StopRequested).ConfigureAwait(false);
        }

        return previous.IsCompleted;
    }

    private async Task RunUntilDoneAsync(HeldLeadership leadership, CancellationToken lost)
    {
        var consecutiveFailures = 0;
        while (leadership.MayBegin)
        {
            if (consecutiveFailures > 0)
            {
                leadership.OnServiceRestarted();
            }

            var started = timeProvider.GetTimestamp();
            if (await RunOnceAsync(leadership, lost).ConfigureAwait(false) is not { } failure || !leadership.MayBegin)
            {
                return;
            }

            consecutiveFailures = timeProvider.GetElapsedTime(started) > options.MaxRestartDelay ? 1 : consecutiveFailures + 1;
            if (!await HandleFailureAsync(failure, consecutiveFailures, leadership).ConfigureAwait(false))
            {
                return;
            }
        }
    }

    /// <summary>Applies the configured failure action. Returns true if the service should be restarted.</summary>
    private async Task<bool> HandleFailureAsync(ServiceFailure failure, int consecutiveFailures, HeldLeadership leadership)
    {
        switch (options.ServiceFailureAction)
        {
            case ServiceFailureAction.Restart:
                var delay = _restartDelay.After(consecutiveFailures);
                if (!failure.IsRepeat)
                {
                    logger.ServiceRestarting(leadership.Election, use.Job.Name, delay.TotalSeconds);
                }

                // Not the token, whose other callbacks are application code.
                await leadership.StopRequested.WaitAsync(delay, timeProvider).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                return true;
            case ServiceFailureAction.StopHost when host.CanStop:
                StopHost(leadership, failure.Description);
                ResignUnlessStoppingAsync(leadership, failure).Discard(logger);
                return false;
            default:
                Resign(leadership, $"leader service {failure.Description}");
                return false;
        }
    }

    private void StopHost(HeldLeadership leadership, string failure)
    {
        var policy = feed.State.Elections.GetValueOrDefault(leadership.Election)?.Policy;
        if (policy is { AutomaticHandover: true, Name: not PromotionPolicy.AutomaticName })
        {
            // Otherwise the shutdown would release the leadership as a planned handover, which needs no approval.
            Resign(leadership, $"leader service {failure}");
        }
        else if (policy is not null && BuiltInPolicies.Contains(policy))
        {
            // Otherwise a process that fails after every restart would look like a series of deployments. A custom policy still sees a
            // handover, because another cause could change its verdict.
            driver.ReportFatalFailure(leadership.Election, leadership.Term, $"leader service {failure}");
        }

        host.Stop($"Leader service {failure}");
    }

    /// <summary>Ends a failed term if the host's stop never reaches this member.</summary>
    /// <remarks>The session stays open, because a coordinator that lived on without one would send no notifications.</remarks>
    private async Task ResignUnlessStoppingAsync(HeldLeadership leadership, ServiceFailure failure)
    {
        await leadership.StopRequested.WaitAsync(MaxStopTime, timeProvider).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (!leadership.MayBegin)
        {
            return;
        }

        Resign(leadership, $"leader service {failure.Description}");
        if (!failure.IsRepeat)
        {
            logger.HostDidNotStop(leadership.Election, leadership.Term, MaxStopTime.TotalSeconds, use.Job.Name);
        }
    }

    /// <summary>Runs the service once. Returns its failure, or null if it returned or stopped as requested.</summary>
    private async Task<ServiceFailure?> RunOnceAsync(HeldLeadership leadership, CancellationToken lost)
    {
        logger.ServiceStarting(leadership.Election, use.Job.Name, leadership.Term);
        var started = timeProvider.GetTimestamp();
        var errors = new ServiceErrors(
            leadership, host, scopes, error => LogFailure(leadership, error), error => LogWhileStopping(leadership, error));
        var run = new ServiceRun(leadership, Partition) { Use = use, Options = options, Errors = errors };
        await supervisor.WaitForEndAsync(run, ExecuteAsync(run, lost)).ConfigureAwait(false);
        if (errors.Failure.IsCompleted)
        {
            return await errors.Failure.ConfigureAwait(false);
        }

        logger.ServiceEnded(leadership.Election, use.Job.Name, leadership.Term);
        if (errors.IsHostDisposed)
        {
            // The container may take any time to reach this member, which must not lead without its service until then.
            driver.BeginShutdown();
        }
        else if (leadership.MayBegin && !host.IsStopping && timeProvider.GetElapsedTime(started) < MinRunTime)
        {
            logger.ServiceReturnedAtOnce(leadership.Election, use.Job.Name, leadership.Term);
        }

        return null;
    }

    /// <summary>Creates the service in a scope, runs it and disposes of it. Never faults.</summary>
    private async Task ExecuteAsync(ServiceRun run, CancellationToken lost)
    {
        // Services that block, as synchronous queue consumers do, would starve the thread pool that log entries and connections need.
        await StartThreads;
        var leadership = run.Leadership;
        if (!leadership.MayBegin)
        {
            return;
        }

        ServiceRun.Current = run;
        AsyncServiceScope? scope = null;
#pragma warning disable CA1031 // Any exception from the application's service triggers the configured failure action.
        try
        {
            scope = scopes.CreateAsyncScope();
            var services = scope.Value.ServiceProvider;
            using var logScope = logger.BeginScope(run);
            services.GetRequiredService<ElectionScope>().Run = run;
            var service = (LeaderService)services.GetRequiredService(use.Type);
            await service.ExecuteAsync(leadership, lost).ConfigureAwait(false);
        }
        catch (Exception error)
        {
            run.Errors.Record(error);
        }

        try
        {
            if (scope is { } created)
            {
                await created.DisposeAsync().ConfigureAwait(false);
            }
        }
        catch (Exception error)
        {
            if (!repeats.TryCount(use.Job.Name, leadership.Election, error))
            {
                logger.ServiceDisposalFailed(LogText.Of(error), leadership.Election, use.Job.Name, leadership.Term);
            }
        }
#pragma warning restore CA1031
    }

    private ServiceFailure LogFailure(HeldLeadership leadership, Exception error)
    {
        var description = ServiceFailure.Describe(Service, error);
        leadership.Progress?.LastFailure = description;
        metrics.ServiceFailed(leadership.Election);
        var isRepeat = repeats.TryCount(use.Job.Name, leadership.Election, error);
        if (!isRepeat)
        {
            logger.ServiceFailed(LogText.Of(error), leadership.Election, use.Job.Name, leadership.Term, options.ServiceFailureAction);
        }

        return new ServiceFailure(description, isRepeat);
    }

    private void LogWhileStopping(HeldLeadership leadership, Exception error)
    {
        if (!repeats.TryCount(use.Job.Name, leadership.Election, error))
        {
            logger.ServiceFailedWhileStopping(LogText.Of(error), leadership.Election, use.Job.Name, leadership.Term);
        }
    }

    private void Resign(HeldLeadership leadership, string reason) => leadership.Resign(driver, VacancyCause.ServiceFailed, reason);
}
