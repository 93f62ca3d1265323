using System.Collections.Concurrent;
using System.Runtime.ExceptionServices;
using Failover.Configuration;
using Failover.Diagnostics;
using Failover.Fencing;
using Failover.Leases;
using Failover.Shared;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Failover.Leaderships;

/// <summary>Repeats the <see cref="ILeaderRound"/> of the current <see cref="ServiceRun"/>. One instance serves all loops.</summary>
internal sealed class LoopLeaderService(
    RoundRunner rounds,
    RetryJitter jitter,
    RepeatedErrors repeats,
    FailoverMetrics metrics,
    [FromKeyedServices(FailoverClock.Key)] TimeProvider time,
    GuardedLoggerFactory loggers) : LeaderService
{
    /// <summary>Not the threads that start services, so that a new term never waits behind the rounds of other elections.</summary>
    private static readonly DedicatedThreads RoundThreads = new("Failover leader loop") { Parallelism = Environment.ProcessorCount };

    private readonly ILogger _logger = loggers.CreateLogger(LogCategories.LeaderServiceRunner);
    private readonly ConcurrentDictionary<ElectionUse, RoundSlots> _slots = [];

    protected internal override async Task ExecuteAsync(Leadership leadership, CancellationToken lost)
    {
        var run = ServiceRun.Current!;
        var held = run.Leadership;
        var loop = run.Use.Loop!;
        var progress = held.Progress?.Loops.First(candidate => candidate.Use == run.Use);
        var slots = FindSlots(run);
        RoundRetries? retries = null;

        // Not the token, which is cancelled a moment later.
        while (held.MayBeginRound)
        {
            progress?.OnRoundDue();
            var attempt = slots is null
                ? await rounds.RunAsync(run, lost).ConfigureAwait(false)
                : await RunInSlotAsync(run, slots, progress!, lost).ConfigureAwait(false);
            if (attempt is not { } outcome)
            {
                break;
            }

            TimeSpan delay;
            if (outcome.Error is { } error)
            {
                progress?.LastError = error;
                retries ??= new RoundRetries(loop, jitter, time);
                delay = ScheduleRetryOrThrow(run, retries, error);
            }
            else
            {
                progress?.OnRoundCompleted();
                held.Progress?.ReportForServices();
                retries = null;
                delay = loop.Interval - outcome.Duration;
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

    /// <summary>Returns the slots that all keys or partitions of the loop share, or null if it has no limit.</summary>
    private RoundSlots? FindSlots(ServiceRun run)
    {
        if (run.Use.Loop!.MaxConcurrency is not { } count)
        {
            return null;
        }

        // The validation of the options requires a progress timeout with a limit.
        var deadline = run.Leadership.Progress!;
        var created = new RoundSlots(count, new WaitAllowance(deadline.Timeout, deadline.Clock), time);

        // Not in a factory of GetOrAdd, which can run for several keys that start at once.
        if (_slots.TryAdd(run.Use, created))
        {
            metrics.LimitedLoopAdded(run.Leadership.Election, run.Partition, run.Service, () => created.LongestWait);
        }

        return _slots[run.Use];
    }

    /// <summary>Waits for a slot, and runs the round in it. Returns null if the term stops before the round has started.</summary>
    private async ValueTask<RoundOutcome?> RunInSlotAsync(ServiceRun run, RoundSlots slots, LoopProgress progress, CancellationToken lost)
    {
        var held = run.Leadership;
        var isTaken = slots.TryTakeAsync(held.StopRequested);
        progress.OnWaitingForSlot(slots.Allowance, held.Progress!.RestartedAt);
        if (!await isTaken.ConfigureAwait(false))
        {
            return null;
        }

        try
        {
            // The wait has ended on the thread pool.
            await RoundThreads;
            if (!held.MayBeginRound)
            {
                return null;
            }

            progress.OnSlotTaken(slots.Allowance);
            var outcome = await rounds.RunAsync(run, lost).ConfigureAwait(false);
            if (outcome.Result == RoundResult.Completed)
            {
                slots.Allowance.Renew();
            }

            return outcome;
        }
        finally
        {
            progress.OnSlotReleased();
            slots.Release();
        }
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
