using Failover.Configuration;
using Failover.Diagnostics;
using Failover.Leaderships;
using Microsoft.Extensions.Logging;

namespace Failover.Hosting;

/// <summary>
/// Shuts down in this order: (1) stop and await the leader services, and release their leaderships; (2) stop the driver; (3) complete the
/// streams and deliver the final events to handlers.
/// </summary>
internal sealed class ShutdownSequence(
    ElectionRegistry elections, ServiceSupervisor supervisor, ShutdownBudget budget, TimeProvider timeProvider, ILogger logger)
{
    /// <summary>Logs at startup, while it can still be fixed, that the platform may kill the process before shutdown completes.</summary>
    public void Announce()
    {
        if (PlatformStopTimeout.FindShort(budget.Host, Environment.GetEnvironmentVariable) is { } platform)
        {
            var max = budget.Host == Timeout.InfiniteTimeSpan ? "unlimited time" : ConfigurationProblems.Show(budget.Host);
            logger.PlatformMayBeShort(max, platform.Platform, platform.Default.TotalSeconds, platform.Setting);
        }
    }

    /// <summary>Calls <paramref name="beginRelease"/>, which ends the leaderships on another thread, and logs how many were held.</summary>
    public void Begin(Action beginRelease)
    {
        var held = elections.Elections.Count(election => election.IsLeader);
        beginRelease();

        // Log last, because a logger that blocks must not leave a stopping member with its leaderships.
        logger.Stopping(held);
    }

    /// <summary>Runs the sequence within its share of the host's shutdown timeout.</summary>
    /// <param name="stopDriverAsync">
    /// Stops the driver. Its argument indicates whether all leaderships were released. If not, a leader service is still running, and the
    /// driver must not close the session, because another member could then be promoted while the service runs.
    /// </param>
    /// <param name="cancellationToken">Cancelled when the host's shutdown timeout elapses.</param>
    public async Task RunAsync(Func<bool, CancellationToken, Task> stopDriverAsync, CancellationToken cancellationToken)
    {
        using var share = new CancellationTokenSource(budget.Total, timeProvider);
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(share.Token, cancellationToken);
        var isReleased = await ReleaseAsync(timeout.Token).ConfigureAwait(false);
        try
        {
            await stopDriverAsync(isReleased, timeout.Token).ConfigureAwait(false);
        }
        finally
        {
            await elections.CompleteAsync(timeout.Token).ConfigureAwait(false);
        }
    }

    private async Task<bool> ReleaseAsync(CancellationToken cancellationToken)
    {
        var started = timeProvider.GetTimestamp();
        using var backgroundWorkTimer = timeProvider.CreateTimer(
            _ => supervisor.StopWaitingForBackgroundWork(), state: null, budget.BackgroundWork, Timeout.InfiniteTimeSpan);
        var releases = elections.Elections.ToDictionary(election => election, election => election.ReleaseForShutdown());
        try
        {
            await Task.WhenAll(releases.Values).WaitAsync(budget.HandOver, timeProvider, cancellationToken).ConfigureAwait(false);
            return true;
        }
        catch (Exception error) when (error is TimeoutException or OperationCanceledException)
        {
            LeaderElection[] stuck = [.. releases.Where(release => !release.Value.IsCompleted).Select(release => release.Key)];
            var running = stuck.SelectMany(election => election.Runners).Where(runner => !runner.Idle.IsCompleted);
            logger.StopTimedOut(
                NameList.Of([.. stuck.Select(election => election.Name)]),
                timeProvider.GetElapsedTime(started).TotalSeconds,
                NameList.Of([.. running.Select(runner => runner.Service).Distinct()]),
                budget.Host.TotalSeconds);
            return false;
        }
    }
}
