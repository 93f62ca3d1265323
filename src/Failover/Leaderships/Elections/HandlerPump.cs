using System.Threading.Channels;
using Failover.Diagnostics;
using Microsoft.Extensions.Logging;

namespace Failover.Leaderships;

/// <summary>
/// Delivers events to one handler, one at a time and in order. Each handler has a dedicated queue, so a slow one delays nothing else.
/// Thread-safe.
/// </summary>
#pragma warning disable CA1001 // An abandoned handler may still use the token, and its source holds no timer.
internal sealed class HandlerPump
#pragma warning restore CA1001
{
    private static readonly TimeSpan SlowCall = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan DrainGrace = TimeSpan.FromSeconds(5);
    private static readonly AsyncLocal<bool> InHandler = new();

    // Not a single-reader channel, which does not support Count.
    private readonly Channel<LeadershipEvent> _events = Channel.CreateUnbounded<LeadershipEvent>();
    private readonly CancellationTokenSource _stopping = new();
    private readonly ILeadershipHandler _handler;
    private readonly FailoverMetrics _metrics;
    private readonly RepeatedErrors _repeats;
    private readonly TimeProvider _timeProvider;
    private readonly ILogger _logger;
    private readonly Task _pump;
    private volatile LeadershipEvent? _calling;
    private long _callStarted;

    /// <summary>Starts the pump.</summary>
    public HandlerPump(
        ILeadershipHandler handler, FailoverMetrics metrics, RepeatedErrors repeats, TimeProvider timeProvider, ILogger logger)
    {
        _handler = handler;
        _metrics = metrics;
        _repeats = repeats;
        _timeProvider = timeProvider;
        _logger = logger;

        // The loop ends with the queue and not with the token, so that a cancelled call costs no later event.
        _pump = new SupervisedLoop($"leadership handler {HandlerName}", _ => DeliverNextAsync(), timeProvider, logger)
        {
            WaitForWork = _events.Reader.WaitToReadAsync,
            HangTimeout = SlowCall,
            LogHang = LogHang,
        }.RunAsync(CancellationToken.None);
    }

    /// <summary>Whether the current async flow belongs to a call of a handler.</summary>
    public static bool IsInHandler => InHandler.Value;

    private string HandlerName => _handler.GetType().Name;

    /// <summary>Queues an event.</summary>
    public void Post(LeadershipEvent leadershipEvent) => _events.Writer.TryWrite(leadershipEvent);

    /// <summary>Drains the queue for a grace period, then cancels the handler's token and keeps waiting.</summary>
    /// <param name="cancellationToken">Ends the wait and abandons the handler.</param>
    public async Task StopAsync(CancellationToken cancellationToken)
    {
        _events.Writer.TryComplete();
        try
        {
            await _pump.WaitAsync(DrainGrace, _timeProvider, cancellationToken).ConfigureAwait(false);
        }
        catch (TimeoutException)
        {
            LogHang();
            await _stopping.CancelAsync().ConfigureAwait(false);
            await _pump.WaitAsync(cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
        catch (OperationCanceledException)
        {
            await _stopping.CancelAsync().ConfigureAwait(false);
        }

        // An idle pump may take a moment to complete, so report it only if events are outstanding.
        if (!_pump.IsCompleted && (_calling is { } first || _events.Reader.TryPeek(out first)))
        {
            _logger.HandlerAbandoned(first.Election, HandlerName, _events.Reader.Count);
        }
    }

    private void LogHang()
    {
        if (_calling is { } call)
        {
            var elapsed = _timeProvider.GetElapsedTime(Volatile.Read(ref _callStarted));
            _logger.HandlerHung(call.Election, HandlerName, call.Method, elapsed.TotalSeconds, _events.Reader.Count);
        }
    }

    private async Task DeliverNextAsync()
    {
        var leadershipEvent = await _events.Reader.ReadAsync().ConfigureAwait(false);
        Volatile.Write(ref _callStarted, _timeProvider.GetTimestamp());
        _calling = leadershipEvent;
        InHandler.Value = true;
        try
        {
            await leadershipEvent.InvokeAsync(_handler, _stopping.Token).ConfigureAwait(false);
        }
        catch (OperationCanceledException) when (_stopping.IsCancellationRequested)
        {
            // The handler stopped as requested.
        }
#pragma warning disable CA1031 // The next event is delivered without a delay, whatever the application's handler throws.
        catch (Exception error)
#pragma warning restore CA1031
        {
            _metrics.HandlerFailed(leadershipEvent.Election, HandlerName);
            if (!_repeats.TryCount(HandlerName, leadershipEvent.Election, error))
            {
                _logger.HandlerFailed(LogText.Of(error), leadershipEvent.Election, HandlerName, leadershipEvent.Method);
            }
        }

        _calling = null;
        var elapsed = _timeProvider.GetElapsedTime(_callStarted);
        if (elapsed >= SlowCall)
        {
            _logger.HandlerSlow(leadershipEvent.Election, HandlerName, leadershipEvent.Method, elapsed.TotalSeconds, _events.Reader.Count);
        }
    }
}
