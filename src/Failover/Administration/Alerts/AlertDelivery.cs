using System.Threading.Channels;
using Microsoft.Extensions.Logging;

namespace Failover.Administration;

/// <summary>Delivers alerts to one receiver in order, so that a resolution never arrives before its alert.</summary>
internal sealed class AlertDelivery(AlertReceivers receivers, IAlertReceiver receiver, TimeProvider time, ILogger logger)
{
    /// <summary>How long an alert is retried. A network that failed along with the leader may have recovered by then.</summary>
    public static readonly TimeSpan Limit = TimeSpan.FromMinutes(10);

    /// <summary>The delays between attempts. The last one repeats.</summary>
    private static readonly TimeSpan[] RetryDelays = [.. new[] { 1, 2, 4, 8, 16, 30, 60 }.Select(seconds => TimeSpan.FromSeconds(seconds))];

    /// <summary>The maximum Retry-After delay that is honored.</summary>
    private static readonly TimeSpan MaxRetryAfter = TimeSpan.FromHours(1);

    private readonly Channel<(Alert Alert, long Since)> _waiting = Channel.CreateUnbounded<(Alert, long)>();

    public void Post(Alert alert) => _waiting.Writer.TryWrite((alert, time.GetTimestamp()));

    /// <summary>Delivers queued alerts until cancelled.</summary>
    public async Task RunAsync(CancellationToken stoppingToken)
    {
        await foreach (var (alert, since) in _waiting.Reader.ReadAllAsync(stoppingToken).ConfigureAwait(false))
        {
            await DeliverAsync(alert, since, stoppingToken).ConfigureAwait(false);
        }
    }

    /// <summary>
    /// Logs a warning if the receiver is unusable. Transient problems, such as a network that is not up yet, are retried for about 30 s.
    /// </summary>
    public async Task CheckAsync(CancellationToken stoppingToken)
    {
        for (var attempt = 0; await receivers.CheckAsync(receiver, stoppingToken).ConfigureAwait(false) is { } problem; attempt++)
        {
            if (!problem.IsTransient || attempt == 5)
            {
                logger.AlertsWouldBeLost(receiver.Name, problem.Text);
                return;
            }

            await Task.Delay(RetryDelays[attempt], time, stoppingToken).ConfigureAwait(false);
        }
    }

    private async Task DeliverAsync(Alert alert, long since, CancellationToken stoppingToken)
    {
        for (var attempt = 0; ; attempt++)
        {
            if (await receivers.SendAsync(receiver, alert, stoppingToken).ConfigureAwait(false) is not { } problem)
            {
                logger.AlertTold(receiver.Name, alert.Text);
                return;
            }

            var delay = DelayAfter(attempt, problem.RetryAfter);
            if (!problem.IsTransient || time.GetElapsedTime(since) > Limit)
            {
                logger.AlertLost(receiver.Name, problem.Text, alert.Text);
                return;
            }

            logger.AlertDelayed(receiver.Name, problem.Text, delay.TotalSeconds);
            await Task.Delay(delay, time, stoppingToken).ConfigureAwait(false);
        }
    }

    private static TimeSpan DelayAfter(int attempt, TimeSpan? retryAfter)
    {
        var own = RetryDelays[Math.Min(attempt, RetryDelays.Length - 1)];
        return retryAfter is not { } requested || requested <= own ? own : requested < MaxRetryAfter ? requested : MaxRetryAfter;
    }
}
