using System.Collections.Concurrent;
using Failover.Diagnostics;
using Microsoft.Extensions.Logging;

namespace Failover.Leases;

/// <summary>
/// Cancels leadership tokens on dedicated threads, because their callbacks are application code. A callback that blocks does not delay the
/// caller, and delays other tokens by only a few milliseconds. Thread-safe.
/// </summary>
internal sealed class TokenCanceller(ILogger logger)
{
    private readonly ConcurrentQueue<CancellationTokenSource> _pending = new();
    private int _workers;
    private long _started;
    private long _startedAtLastCheck;
    private bool _wasBusyAtLastCheck;

    /// <summary>Whether tokens are queued, in which case <see cref="EnsureProgress"/> must be called again soon.</summary>
    public bool IsBusy => !_pending.IsEmpty;

    /// <summary>Queues a token for cancellation and returns immediately.</summary>
    public void Cancel(CancellationTokenSource source)
    {
        _pending.Enqueue(source);
        if (Interlocked.CompareExchange(ref _workers, 1, 0) == 0)
        {
            StartWorker();
        }
    }

    /// <summary>Adds a worker thread if the queue has made no progress since the last call, which indicates a blocking callback.</summary>
    public void EnsureProgress()
    {
        var started = Interlocked.Read(ref _started);
        var isBusy = IsBusy;
        if (isBusy && _wasBusyAtLastCheck && started == _startedAtLastCheck)
        {
            Interlocked.Increment(ref _workers);
            StartWorker();
        }

        _startedAtLastCheck = started;
        _wasBusyAtLastCheck = isBusy;
    }

    private void StartWorker() => new Thread(Work) { IsBackground = true, Name = "Failover token cancellation" }.Start();

    private void Work()
    {
        do
        {
            while (_pending.TryDequeue(out var source))
            {
                Interlocked.Increment(ref _started);
                CancelNow(source);
            }
        }
        while (Interlocked.Decrement(ref _workers) == 0 && IsBusy && Interlocked.CompareExchange(ref _workers, 1, 0) == 0);
    }

    private void CancelNow(CancellationTokenSource source)
    {
        try
        {
            source.Cancel();
        }
        catch (AggregateException error)
        {
            logger.TokenCallbackFailed(LogText.Of(error));
        }
    }
}
