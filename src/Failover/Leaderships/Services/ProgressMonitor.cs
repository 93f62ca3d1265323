using System.Globalization;
using Failover.Diagnostics;
using Failover.Driver;
using Failover.Leases;
using Microsoft.Extensions.Logging;

namespace Failover.Leaderships;

/// <summary>Resigns a term of one election when it misses its <see cref="ProgressDeadline"/>.</summary>
/// <remarks>
/// A planned stop restarts the deadline once, so that a final flush does not turn a handover into a failure. The deadline keeps running,
/// because it distinguishes a long batch that still reports from a deadlock. The timers are ordinary ones, because safety does not depend
/// on them, and <c>MaxThreadPoolDelay</c> covers a starved thread pool.
/// </remarks>
internal sealed class ProgressMonitor(
    TimeSpan timeout,
    IReadOnlyList<LeaderServiceRunner> runners,
    IMemberDriver driver,
    FailedHost host,
    RepeatedErrors repeats,
    FailoverMetrics metrics,
    TimeProvider time,
    ILogger logger)
{
    public ProgressDeadline CreateDeadline(SessionLease lease) =>
        new(timeout, lease.TimeProvider, [.. runners.Select(runner => runner.Use)]);

    /// <summary>Runs until the term misses its deadline or is asked to stop. Then <see cref="StuckServiceTracker"/> takes over.</summary>
    public async Task MonitorAsync(HeldLeadership leadership)
    {
        var deadline = leadership.Progress!;
        await WaitUntilOverdueAsync(leadership, deadline, host.Stopping).ConfigureAwait(false);
        if (leadership.MayBegin && host.IsStopping)
        {
            // Work may already end on ApplicationStopping. The deadline still applies, because a callback can block the shutdown forever.
            deadline.Restart();
            await WaitUntilOverdueAsync(leadership, deadline, CancellationToken.None).ConfigureAwait(false);
        }

        if (leadership.MayBegin)
        {
            Resign(leadership, deadline);
        }
    }

    /// <summary>Also returns if the term is asked to stop, or the token is cancelled.</summary>
    private async Task WaitUntilOverdueAsync(HeldLeadership leadership, ProgressDeadline deadline, CancellationToken cancellationToken)
    {
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var remaining = deadline.Remaining;
        while (remaining > TimeSpan.Zero && leadership.MayBegin && !cancellationToken.IsCancellationRequested)
        {
            // Rounded up, because a delay of less than a millisecond ends at once.
            var due = Task.Delay(TimeSpan.FromMilliseconds(Math.Ceiling(remaining.TotalMilliseconds)), time, ended.Token);
            await Task.WhenAny(due, leadership.StopRequested).ConfigureAwait(false);
            remaining = deadline.Remaining;
        }

        // Releases the timer, which could otherwise outlive the term by an hour.
        ended.Cancel();
    }

    private void Resign(HeldLeadership leadership, ProgressDeadline deadline)
    {
        var reason = DescribeMiss(leadership, deadline);
        deadline.MarkMissed();
        leadership.Resign(driver, VacancyCause.ServiceFailed, reason);
        metrics.ServiceFailed(leadership.Election);
        if (!repeats.TryCountMiss(string.Join(", ", runners.Select(runner => runner.Service)), leadership.Election))
        {
            logger.ProgressMissed(leadership.Election, leadership.Term, LogText.Of(reason));
        }
    }

    private string DescribeMiss(HeldLeadership leadership, ProgressDeadline deadline)
    {
        if (runners.FirstOrDefault(runner => runner.IsRunningFromBefore(leadership)) is { } blocked)
        {
            return blocked.EarlierRunReason;
        }

        if (deadline.FindOverdueLoop() is { } loop)
        {
            var wait = loop.IsWaitingForSlot ? " while it waited behind other rounds (MaxConcurrency)" : "";
            return AddFailure(DescribeMiss($"leader service {loop.Use.Job.Name}") + wait, DescribeError(loop));
        }

        // A service that relies on a loop's rounds misses the deadline before that loop does.
        var failure = deadline.LastFailure ?? deadline.Loops.Select(DescribeError).FirstOrDefault(text => text is not null);
        return AddFailure(DescribeMiss("leader service"), failure);
    }

    private string DescribeMiss(string subject) =>
        string.Create(CultureInfo.InvariantCulture, $"{subject} reported no progress for {timeout.TotalSeconds:0.###} s");

    private static string AddFailure(string miss, string? failure) => failure is null ? miss : $"{miss}; {failure}";

    private static string? DescribeError(LoopProgress loop) =>
        loop.LastError is { } error ? ServiceFailure.Describe(loop.Use.Job.Name, error) : null;
}
