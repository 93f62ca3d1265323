using Microsoft.Extensions.Logging;

namespace Failover.Diagnostics;

/// <summary>
/// The loop of every background service. It calls <paramref name="work"/> on the thread pool, one call at a time, until it is stopped. A
/// call that throws is logged and followed by a backoff, a call that hangs is logged, and one that ignores the stop is abandoned.
/// </summary>
/// <remarks>Not for the driver, the lease watchdog or log writes, whose state is unknown after a failure: those fail the member.</remarks>
/// <param name="name">Names the service in the log.</param>
/// <param name="work">Does one unit of work. Waiting for the next belongs in <see cref="WaitForWork"/>, or it looks like a hang.</param>
/// <param name="time">The clock of all delays.</param>
/// <param name="logger">The service's logger.</param>
internal sealed class SupervisedLoop(string name, Func<CancellationToken, Task> work, TimeProvider time, ILogger logger)
{
    /// <summary>How long a stop waits for a call that is in progress.</summary>
    public static readonly TimeSpan StopTimeout = TimeSpan.FromSeconds(5);

    private static readonly RestartDelay Backoff = new(TimeSpan.FromSeconds(1), TimeSpan.FromSeconds(30));

    /// <summary>Returns the period of a periodic service. It is read again after each call.</summary>
    public Func<TimeSpan>? Interval { get; init; }

    /// <summary>Whether a periodic service makes its first call without waiting for the interval.</summary>
    public bool StartsImmediately { get; init; }

    /// <summary>Completes when there is work, or with false if there will be no more.</summary>
    public Func<CancellationToken, ValueTask<bool>>? WaitForWork { get; init; }

    /// <summary>How long a call may take before it is logged as hung.</summary>
    public TimeSpan HangTimeout { get; init; } = TimeSpan.FromMinutes(1);

    /// <summary>Replaces the default log event for a hung call.</summary>
    public Action? LogHang { get; init; }

    /// <summary>Replaces the default log event for a failure. It receives the delay before the next call.</summary>
    public Action<Exception, TimeSpan>? LogFailure { get; init; }

    /// <summary>Runs the loop until the result is disposed of.</summary>
    public IAsyncDisposable Start() => new Running(this);

    /// <summary>Runs the loop until the token is cancelled or there is no more work. Neither a failure nor the stop throws.</summary>
    public async Task RunAsync(CancellationToken stopping)
    {
        using var ticks = Interval is null ? null : new PeriodicTimer(Interval(), time);
        using var hang = time.CreateTimer(_ => OnHang(), null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);

        // A separate task, so that a call that blocks its thread can also be abandoned.
        var loop = Task.Run(() => RepeatAsync(ticks, hang, stopping), CancellationToken.None);
        await loop.WaitAsync(stopping).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        try
        {
            await loop.WaitAsync(StopTimeout, time, CancellationToken.None).ConfigureAwait(false);
        }
        catch (TimeoutException)
        {
            logger.BackgroundServiceAbandoned(name, StopTimeout.TotalSeconds);
        }
    }

    private async Task RepeatAsync(PeriodicTimer? ticks, ITimer hang, CancellationToken stopping)
    {
        var failures = 0;
        for (var isDue = StartsImmediately; !stopping.IsCancellationRequested; isDue = false)
        {
            try
            {
                if (!isDue && !await WaitAsync(ticks, stopping).ConfigureAwait(false))
                {
                    return;
                }

                await CallAsync(hang, stopping).ConfigureAwait(false);
                failures = 0;
            }
            catch (OperationCanceledException) when (stopping.IsCancellationRequested)
            {
                return;
            }
#pragma warning disable CA1031 // No exception may end a background service.
            catch (Exception error)
#pragma warning restore CA1031
            {
                var delay = Backoff.After(++failures);
                OnFailure(LogText.Of(error), delay);
                await Task.Delay(delay, time, stopping).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }
        }
    }

    private ValueTask<bool> WaitAsync(PeriodicTimer? ticks, CancellationToken stopping)
    {
        if (ticks is null)
        {
            return WaitForWork?.Invoke(stopping) ?? ValueTask.FromResult(true);
        }

        // Setting the period restarts it.
        var interval = TimerGrid.Align(Interval!(), time);
        if (interval != ticks.Period)
        {
            ticks.Period = interval;
        }

        return ticks.WaitForNextTickAsync(stopping);
    }

    private async Task CallAsync(ITimer hang, CancellationToken stopping)
    {
        hang.Change(HangTimeout, Timeout.InfiniteTimeSpan);
        try
        {
            await work(stopping).ConfigureAwait(false);
        }
        finally
        {
            hang.Change(Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
        }
    }

    private void OnHang()
    {
        if (LogHang is null)
        {
            logger.BackgroundServiceHung(name, HangTimeout.TotalSeconds);
        }

        LogHang?.Invoke();
    }

    private void OnFailure(Exception error, TimeSpan delay)
    {
        if (LogFailure is null)
        {
            logger.BackgroundServiceFailed(error, name, delay.TotalSeconds);
        }

        LogFailure?.Invoke(error, delay);
    }

    private sealed class Running : IAsyncDisposable
    {
#pragma warning disable CA2213 // An abandoned call may still use the token, and its source holds no timer.
        private readonly CancellationTokenSource _stopping = new();
#pragma warning restore CA2213
        private readonly Task _loop;

        public Running(SupervisedLoop loop) => _loop = loop.RunAsync(_stopping.Token);

        public async ValueTask DisposeAsync()
        {
            await _stopping.CancelAsync().ConfigureAwait(false);
            await _loop.ConfigureAwait(false);
        }
    }
}
