namespace Failover.Transport;

/// <summary>
/// Cancels an operation after a timeout that is extended by the thread pool's delay. Timers overtake the pool's queue, so an ordinary
/// timeout would blame the peer for a response that is waiting in that queue. Disposing of it stops the timeout.
/// </summary>
/// <remarks>
/// The delay is measured when the timeout elapses, because a backlog may begin during the operation. The peer's handshake timeout is not
/// extended, so a member with a longer delay can keep its connection, but may be unable to replace it.
/// </remarks>
internal sealed class PoolAwareTimeout : IDisposable
{
    /// <summary>How often an operation may pass through the queue: once to connect, twice for TLS, and once for the response.</summary>
    public const int MaxProbes = 4;

    private readonly CancellationTokenSource _operation;
    private readonly TimeSpan _timeout;
    private readonly TimeSpan _maxExtension;
    private readonly TimeProvider _time;
    private readonly ITimer _timer;
    private TimeSpan _extension;
    private int _probes;
    private volatile bool _isDisposed;

    /// <param name="operation">The source to cancel.</param>
    /// <param name="timeout">The timeout while the pool is responsive.</param>
    /// <param name="maxExtension">The extension after which no further probe is queued. Zero gives an ordinary timeout.</param>
    /// <param name="time">Measures the timeout and the delay.</param>
    public PoolAwareTimeout(CancellationTokenSource operation, TimeSpan timeout, TimeSpan maxExtension, TimeProvider time)
    {
        _operation = operation;
        _timeout = timeout;
        _maxExtension = maxExtension;
        _time = time;
        _timer = time.CreateTimer(_ => ExtendOrCancel(), null, timeout, Timeout.InfiniteTimeSpan);
    }

    /// <summary>Queues a probe behind all work that is waiting for the pool.</summary>
    public Action<Action> Enqueue { get; init; } = probe => ThreadPool.UnsafeQueueUserWorkItem(run => run(), probe, preferLocal: false);

    public void Dispose()
    {
        _isDisposed = true;
        _timer.Dispose();
    }

    private void ExtendOrCancel()
    {
        if (_probes == MaxProbes || _extension >= _maxExtension)
        {
            Cancel();
            return;
        }

        _probes++;
        var queuedAt = _time.GetTimestamp();
        Enqueue(() => OnProbeRan(_time.GetElapsedTime(queuedAt)));
    }

    private void OnProbeRan(TimeSpan delay)
    {
        // A shorter delay does not explain the timeout, and a silent peer must be replaced before the lease expires.
        if (delay < _timeout / MaxProbes)
        {
            Cancel();
            return;
        }

        _extension += delay;
        ExtendOrCancel();
    }

    private void Cancel()
    {
        try
        {
            if (!_isDisposed)
            {
                _operation.Cancel();
            }
        }
        catch (ObjectDisposedException)
        {
            // The operation has just ended.
        }
    }
}
