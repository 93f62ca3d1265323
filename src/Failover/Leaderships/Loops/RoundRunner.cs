using Failover.Diagnostics;
using Failover.Leases;
using Microsoft.Extensions.DependencyInjection;

namespace Failover.Leaderships;

/// <summary>Runs one attempt of an <see cref="ILeaderRound"/>, and records its span and its metrics. Thread-safe.</summary>
internal sealed class RoundRunner(
    IServiceScopeFactory scopes, FailoverMetrics metrics, [FromKeyedServices(FailoverClock.Key)] TimeProvider time)
{
    /// <summary>Creates the round in a scope, starts it on the calling thread, and disposes of it.</summary>
    public async ValueTask<RoundOutcome> RunAsync(ServiceRun run, CancellationToken lost)
    {
        using var span = FailoverActivity.StartRound(run.Leadership.Election, run.Leadership.Term, run.Service);
        var startedAt = time.GetTimestamp();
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

        var outcome = new RoundOutcome(FindResult(run, failure), failure, time.GetElapsedTime(startedAt));
        Record(run, span, outcome);
        return outcome;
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

    private void Record(ServiceRun run, GuardedActivity? span, RoundOutcome outcome)
    {
        if (span is not null && outcome.Result == RoundResult.Failed)
        {
            Fail(span, run.Leadership, outcome.Error);
        }

        metrics.RoundEnded(run.Leadership.Election, run.Partition, run.Service, outcome.Result, outcome.Duration, time);
    }
}
