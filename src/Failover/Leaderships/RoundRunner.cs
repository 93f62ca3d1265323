using Failover.Diagnostics;
using Failover.Leases;
using Microsoft.Extensions.DependencyInjection;

namespace Failover.Leaderships;

/// <summary>Runs one attempt of an <see cref="ILeaderRound"/>, and records its span and its metrics. Thread-safe.</summary>
internal sealed class RoundRunner(
    IServiceScopeFactory scopes, FailoverMetrics metrics, [FromKeyedServices(FailoverClock.Key)] TimeProvider time)
{
    /// <summary>Starts the round on the calling thread. The outcome contains its exception.</summary>
    public async ValueTask<RoundOutcome> RunAsync(ServiceRun run, CancellationToken lost)
    {
        var held = run.Leadership;
        using var span = FailoverActivity.StartRound(held.Election, held.Term, run.Service);
        var startedAt = time.GetTimestamp();
        var error = await RunInScopeAsync(run, lost).ConfigureAwait(false);
        var result = FindResult(run, error);
        if (result == RoundResult.Failed && span is not null)
        {
            Fail(span, held, error);
        }

        metrics.RoundEnded(held.Election, run.Partition, run.Service, result, time.GetElapsedTime(startedAt), time.GetUtcNow());
        return new RoundOutcome(result, error, startedAt);
    }

    /// <summary>A round that returns during a stop may have left its work undone, so it has not completed.</summary>
    private static RoundResult FindResult(ServiceRun run, Exception? error)
    {
        if (run.Leadership.Progress is { IsMissed: true })
        {
            return RoundResult.Failed;
        }

        if (!run.Leadership.MayBeginRound)
        {
            return RoundResult.Stopped;
        }

        if (error is null)
        {
            return RoundResult.Completed;
        }

        return run.Errors.IsPartOfStop(error) ? RoundResult.Stopped : RoundResult.Failed;
    }

    private static void Fail(GuardedActivity span, HeldLeadership held, Exception? error)
    {
        // After a miss, the exception usually shows only the cancellation.
        if (error is null || held.Progress is { IsMissed: true })
        {
            span.Fail("The term made no progress within ProgressTimeout.");
        }
        else
        {
            span.Fail(error);
        }
    }

    /// <summary>Creates the round in a scope, runs it and disposes of it. Returns its first exception, or null.</summary>
    private async Task<Exception?> RunInScopeAsync(ServiceRun run, CancellationToken lost)
    {
        Exception? failure = null;
        var scope = scopes.CreateAsyncScope();
#pragma warning disable CA1031 // Any exception from the application's round is retried, or becomes the service's failure.
        try
        {
            scope.ServiceProvider.GetRequiredService<ElectionScope>().Run = run;
            var round = (ILeaderRound)scope.ServiceProvider.GetRequiredService(run.Use.Job);
            await round.RunAsync(run.Leadership, lost).ConfigureAwait(false);
        }
        catch (Exception error)
        {
            failure = error;
        }

        try
        {
            await scope.DisposeAsync().ConfigureAwait(false);
        }
        catch (Exception error)
        {
            failure ??= error;
        }
#pragma warning restore CA1031

        return failure;
    }
}
