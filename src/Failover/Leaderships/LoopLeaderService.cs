using System.Runtime.ExceptionServices;
using Failover.Diagnostics;
using Failover.Fencing;
using Failover.Leases;
using Failover.Storage;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Failover.Leaderships;

/// <summary>Repeats the <see cref="ILeaderRound"/> of the current <see cref="ServiceRun"/>. One instance serves all loops.</summary>
internal sealed class LoopLeaderService(
    IServiceScopeFactory scopes,
    RepeatedErrors repeats,
    [FromKeyedServices(FailoverClock.Key)] TimeProvider time,
    GuardedLoggerFactory loggers) : LeaderService
{
    /// <summary>Not the threads that start services, so that a new term never waits behind the rounds of other elections.</summary>
    private static readonly DedicatedThreads RoundThreads = new("Failover leader loop") { Parallelism = Environment.ProcessorCount };

    private readonly ILogger _logger = loggers.CreateLogger(LogCategories.LeaderServiceRunner);

    protected internal override async Task ExecuteAsync(Leadership leadership, CancellationToken lost)
    {
        var run = ServiceRun.Current!;
        var held = run.Leadership;
        var loop = run.Use.Loop!;
        var progress = held.Progress?.Loops.First(candidate => candidate.Use == run.Use);
        RoundRetries? retries = null;

        // Not the token, which is cancelled a moment later.
        while (held.MayBegin && !held.IsResigning)
        {
            var started = time.GetTimestamp();
            progress?.OnRoundStarting();
            TimeSpan delay;
            if (await RunRoundAsync(run, lost).ConfigureAwait(false) is { } error)
            {
                progress?.LastError = error;
                retries ??= new RoundRetries(loop, time);
                delay = ScheduleRetryOrThrow(run, retries, error);
            }
            else
            {
                progress?.OnRoundCompleted();
                held.Progress?.ReportForServices();
                retries = null;
                delay = loop.Interval - time.GetElapsedTime(started);
            }

            // Rounded up, because a delay of less than a millisecond ends at once.
            delay = TimeSpan.FromMilliseconds(Math.Max(0, Math.Ceiling(delay.TotalMilliseconds)));
            await Task.Delay(delay, time, lost).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (held.MayBegin)
            {
                // Any round may block, like the first.
                await RoundThreads;
            }
        }

        // After a resignation, an earlier return would be logged as a service that did not await its work.
        await held.StopRequested.ConfigureAwait(false);
    }

    /// <summary>Data access libraries and parallel loops wrap the exceptions of the code that they call.</summary>
    private static bool IsStaleTerm(Exception? error) => error switch
    {
        null => false,
        StaleTermException => true,
        AggregateException several => several.InnerExceptions.Any(IsStaleTerm),
        _ => IsStaleTerm(error.InnerException),
    };

    /// <summary>Creates the round in a scope, runs it and disposes of it. Returns its first exception, or null if it completed.</summary>
    private async Task<Exception?> RunRoundAsync(ServiceRun run, CancellationToken lost)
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

    /// <summary>Returns the delay before the retry. If there is none, the runner handles the exception like that of any service.</summary>
    private TimeSpan ScheduleRetryOrThrow(ServiceRun run, RoundRetries retries, Exception error)
    {
        var delay = TimeSpan.Zero;
        if (run.Errors.IsPartOfStop(error) || IsStaleTerm(error) || !retries.TrySchedule(out delay))
        {
            ExceptionDispatchInfo.Throw(error);
        }

        var (election, term) = (run.Leadership.Election, run.Leadership.Term);
        if (retries.Count == 1 && !repeats.TryCountRetried(run.Service, election, error))
        {
            _logger.RoundFailed(LogText.Of(error), election, run.Service, term, run.Use.Loop!.RetryPeriod.TotalSeconds);
        }

        return delay;
    }
}
