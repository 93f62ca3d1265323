using System.Threading.Channels;
using Failover.Diagnostics;
using Microsoft.Extensions.Logging;

namespace Failover.Administration;

/// <summary>Delivers alerts to one receiver in order, so that a resolution never arrives before its alert.</summary>
internal sealed class AlertDelivery(AlertReceivers receivers, IAlertReceiver receiver, TimeProvider time, ILogger logger)
{
    /// <summary>Enough for an alert and its resolution in each of 10,000 elections. On overflow, the oldest leave the queue.</summary>
    public const int MaxWaiting = 20_000;

    /// <summary>The startup check is retried for about 30 s, because the network may not be up yet.</summary>
    private const int MaxCheckRetries = 5;

    /// <summary>How long an alert is retried. A network that failed along with the leader may have recovered by then.</summary>
    public static readonly TimeSpan Limit = TimeSpan.FromMinutes(10);

    /// <summary>The delays between attempts. The last one repeats.</summary>
    private static readonly TimeSpan[] RetryDelays = [.. new[] { 1, 2, 4, 8, 16, 30, 60 }.Select(seconds => TimeSpan.FromSeconds(seconds))];

    /// <summary>The maximum Retry-After delay that is honored.</summary>
    private static readonly TimeSpan MaxRetryAfter = TimeSpan.FromHours(1);

    /// <summary>How long an alert waits outside the queue after its delivery has failed.</summary>
    private static readonly TimeSpan RepeatDelay = TimeSpan.FromMinutes(3);

    private readonly Channel<Attempt> _waiting = Channel.CreateBounded<Attempt>(MaxWaiting);
    private readonly UndeliveredAlerts _undelivered = new(time);

    /// <summary>The alert whose delivery has begun, and its next attempt.</summary>
    private volatile Attempt? _next;

    public void Post(Alert alert) => Enqueue(new Attempt(alert, time.GetTimestamp()));

    /// <summary>
    /// Queues one undelivered alert for a single attempt if the receiver is idle, so that repeats never pile up before a new alert. Calls
    /// must not overlap with <see cref="Post"/>, or a repeat could follow its resolution.
    /// </summary>
    public void RepeatUndelivered(bool hasSession)
    {
        if (_waiting.Reader.Count == 0 && _next is null && _undelivered.FindDue(hasSession) is { } alert)
        {
            Enqueue(new Attempt(alert, time.GetTimestamp()) { IsRepeat = true });
        }
    }

    /// <summary>Delivers queued alerts until cancelled.</summary>
    public async Task RunAsync(CancellationToken stoppingToken)
    {
        await new SupervisedLoop($"alert {receiver.Kind}", SendNextAsync, time, logger) { WaitForWork = WaitAsync }
            .RunAsync(stoppingToken).ConfigureAwait(false);
        var undelivered = _waiting.Reader.Count + (_next is null ? 0 : 1) + _undelivered.PostponedCount;
        if (undelivered > 0)
        {
            logger.AlertsNotDelivered(receiver.Name, undelivered);
        }
    }

    /// <summary>Logs a warning if the receiver is unusable.</summary>
    public Task CheckAsync(CancellationToken stoppingToken)
    {
        var (retries, isDone) = (0, false);
        return new SupervisedLoop($"alert {receiver.Kind} check", TryAsync, time, logger)
        {
            StartsImmediately = true,
            WaitForWork = async token => !isDone && await DelayAsync(DelayAfter(retries++, retryAfter: null), token).ConfigureAwait(false),
        }.RunAsync(stoppingToken);

        async Task TryAsync(CancellationToken token)
        {
            var problem = await receivers.CheckAsync(receiver, token).ConfigureAwait(false);
            isDone = problem is not { IsTransient: true } || retries >= MaxCheckRetries;
            if (isDone && problem is not null)
            {
                logger.AlertsWouldBeLost(receiver.Name, problem.Text);
            }
        }
    }

    private void Enqueue(Attempt attempt)
    {
        _undelivered.OnQueued(attempt.Alert);
        while (!_waiting.Writer.TryWrite(attempt))
        {
            if (_waiting.Reader.TryRead(out var oldest))
            {
                Postpone(oldest.Alert, new AlertProblem($"{MaxWaiting} newer alerts are waiting"));
            }
        }
    }

    private void Postpone(Alert alert, AlertProblem problem)
    {
        _undelivered.Postpone(alert, Extend(RepeatDelay, problem.RetryAfter));
        logger.AlertLost(receiver.Name, problem.Text, alert.Text);
    }

    private ValueTask<bool> WaitAsync(CancellationToken stoppingToken) =>
        _next is null ? _waiting.Reader.WaitToReadAsync(stoppingToken) : DelayAsync(_next.Delay, stoppingToken);

    private async ValueTask<bool> DelayAsync(TimeSpan delay, CancellationToken stoppingToken)
    {
        await Task.Delay(delay, time, stoppingToken).ConfigureAwait(false);
        return true;
    }

    private async Task SendNextAsync(CancellationToken stoppingToken)
    {
        _next ??= await _waiting.Reader.ReadAsync(stoppingToken).ConfigureAwait(false);
        var attempt = _next;
        var problem = await receivers.SendAsync(receiver, attempt.Alert, stoppingToken).ConfigureAwait(false);
        _next = null;
        if (problem is null)
        {
            _undelivered.OnDelivered(attempt.Alert);
            logger.AlertTold(receiver.Name, attempt.Alert.Text);
        }
        else if (attempt.IsRepeat || !problem.IsTransient || time.GetElapsedTime(attempt.Since) > Limit)
        {
            Postpone(attempt.Alert, problem);
        }
        else
        {
            _next = attempt with { Number = attempt.Number + 1, Delay = DelayAfter(attempt.Number, problem.RetryAfter) };
            logger.AlertDelayed(receiver.Name, problem.Text, _next.Delay.TotalSeconds);
        }
    }

    private static TimeSpan DelayAfter(int attempt, TimeSpan? retryAfter) =>
        Extend(RetryDelays[Math.Min(attempt, RetryDelays.Length - 1)], retryAfter);

    private static TimeSpan Extend(TimeSpan scheduled, TimeSpan? retryAfter)
    {
        if (retryAfter is not { } requested || requested <= scheduled)
        {
            return scheduled;
        }

        return requested < MaxRetryAfter ? requested : MaxRetryAfter;
    }

    private sealed record Attempt(Alert Alert, long Since, int Number = 0, TimeSpan Delay = default, bool IsRepeat = false);
}
