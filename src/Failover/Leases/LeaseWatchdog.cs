using Failover.Diagnostics;
using Failover.Shared;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

namespace Failover.Leases;

/// <summary>
/// Enforces deadlines on a dedicated thread, so that thread pool starvation cannot delay them (rule 5). Ends expired leases and cancels
/// leadership tokens. Thread-safe.
/// </summary>
/// <remarks>
/// While any deadline is pending, the clock is read at least every 200 ms. One long wait would be unsafe, because operating system waits
/// pause while the machine is suspended and the lease clock does not.
/// </remarks>
internal sealed class LeaseWatchdog : IDisposable
{
    private static readonly TimeSpan MaxWait = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan MinWait = TimeSpan.FromMilliseconds(1);

    private readonly Lock _gate = new();
    private readonly List<Deadline> _deadlines = [];
    private readonly AutoResetEvent _wake = new(initialState: false);
    private readonly TimeProvider _timeProvider;
    private readonly ILogger _logger;
    private readonly DedicatedThreads _canceller = new("Failover token cancellation");
    private readonly Thread _thread;
    private volatile bool _disposed;
    private TimeSpan _totalDelay;

    /// <summary>When the thread's current wait ends at the latest, or null.</summary>
    private long? _wakeAt;

    /// <summary>Starts the thread, and one that cancels tokens, because the process may be unable to start it when it is needed.</summary>
    public LeaseWatchdog(TimeProvider timeProvider, ILogger? logger = null)
    {
        _timeProvider = timeProvider;
        _logger = logger ?? NullLogger.Instance;
        _thread = new Thread(() => Call(Run))
        {
            IsBackground = true,
            Name = "Failover lease watchdog",
            Priority = ThreadPriority.AboveNormal,
        };
        _canceller.ReserveThread();
        _thread.Start();
    }

    /// <summary>Called after an exception on the watchdog's thread. A deadline may have been missed, so the member must fail.</summary>
    public Action<Exception>? Failed { get; set; }

    /// <summary>The total time by which the thread has overslept, which shows that the whole process was paused.</summary>
    public TimeSpan TotalDelay
    {
        get
        {
            lock (_gate)
            {
                var now = _timeProvider.GetTimestamp();
                return _wakeAt is { } wakeAt && now > wakeAt ? _totalDelay + _timeProvider.GetElapsedTime(wakeAt, now) : _totalDelay;
            }
        }
    }

    /// <summary>Returns a deadline on the watchdog's clock, which stops at breakpoints in some hosts.</summary>
    public long DeadlineAfter(TimeSpan delay) => _timeProvider.GetTimestamp() + _timeProvider.ToTimestampTicks(delay);

    /// <summary>Ends the lease when it expires.</summary>
    /// <param name="lease">The lease to watch until it ends. It may be extended in the meantime.</param>
    /// <param name="onExpired">
    /// Called on the watchdog thread if the lease expires, but not if it is ended explicitly. Must not block.
    /// </param>
    public void Watch(SessionLease lease, Action onExpired)
    {
        Watch(FindDeadline, Expire);

        long? FindDeadline()
        {
            if (lease.IsEndNotified)
            {
                return null;
            }

            return lease.IsValid ? lease.ExpiresAt : long.MinValue;
        }

        void Expire()
        {
            if (lease.NotifyEnded(SessionEndText.LeaseExpired))
            {
                onExpired();
            }
        }
    }

    /// <summary>Invokes a callback once, on the watchdog thread, when a movable deadline is reached.</summary>
    /// <param name="due">Returns the deadline's current timestamp, or null to stop watching it.</param>
    /// <param name="onDue">Called when the deadline is reached. Must not block.</param>
    /// <param name="outlivesHost">Whether to keep watching after <see cref="Dispose"/>, until the process exits.</param>
    public void Watch(Func<long?> due, Action onDue, bool outlivesHost = false)
    {
        lock (_gate)
        {
            _deadlines.Add(new Deadline(due, onDue, outlivesHost));
        }

        _wake.Set();
    }

    /// <summary>Runs a call that cancels a token, and does not throw, on the threads of <see cref="Cancel"/>.</summary>
    public void PostCancellation(Action cancel) => _canceller.Post(cancel);

    /// <summary>Cancels a token on a dedicated thread, because its callbacks are application code. Returns immediately.</summary>
    public void Cancel(CancellationTokenSource source) => _canceller.Post(() =>
    {
        try
        {
            source.Cancel();
        }
        catch (AggregateException error)
        {
            _logger.TokenCallbackFailed(LogText.Of(error));
        }
    });

    /// <inheritdoc />
    public void Dispose()
    {
        if (_disposed)
        {
            return;
        }

        // The event is left to the GC, because a late Watch may still set it.
        bool keepsRunning;
        lock (_gate)
        {
            _deadlines.RemoveAll(deadline => !deadline.OutlivesHost);
            keepsRunning = _deadlines.Count > 0;
            _disposed = true;
        }

        _canceller.ReleaseThread();
        _wake.Set();
        if (!keepsRunning && Thread.CurrentThread != _thread)
        {
            _thread.Join();
        }
    }

    private void Run()
    {
        var due = new List<Action>();
        while (!IsDone)
        {
            var wait = TakeDue(due);
            foreach (var onDue in due)
            {
                Call(onDue);
            }

            due.Clear();
            _wake.WaitOne(wait);
        }
    }

    private bool IsDone
    {
        get
        {
            lock (_gate)
            {
                return _disposed && _deadlines.TrueForAll(deadline => !deadline.OutlivesHost);
            }
        }
    }

    /// <summary>
    /// Moves the callbacks of reached deadlines to <paramref name="due"/>, and returns how long to wait before the next check.
    /// </summary>
    private TimeSpan TakeDue(List<Action> due)
    {
        lock (_gate)
        {
            var wait = _deadlines.Count == 0 ? Timeout.InfiniteTimeSpan : MaxWait;
            var now = _timeProvider.GetTimestamp();
            _deadlines.RemoveAll(deadline =>
            {
                if (ReadDue(deadline, due) is not { } timestamp)
                {
                    return true;
                }

                if (timestamp <= now)
                {
                    due.Add(deadline.OnDue);
                    return true;
                }

                var remaining = _timeProvider.GetElapsedTime(now, timestamp);
                if (remaining < wait)
                {
                    wait = remaining > MinWait ? remaining : MinWait;
                }

                return false;
            });

            wait = due.Count == 0 ? wait : MinWait;
            _totalDelay = TotalDelay;
            _wakeAt = wait == Timeout.InfiniteTimeSpan ? null : now + _timeProvider.ToTimestampTicks(wait);
            return wait;
        }
    }

#pragma warning disable CA1031 // The other deadlines are still enforced while the member fails.
    private long? ReadDue(Deadline deadline, List<Action> due)
    {
        try
        {
            return deadline.Due();
        }
        catch (Exception error)
        {
            due.Add(() => Fail(error));
            return null;
        }
    }

    private void Call(Action action)
    {
        try
        {
            action();
        }
        catch (Exception error)
        {
            Fail(error);
        }
    }
#pragma warning restore CA1031

    private void Fail(Exception error)
    {
        Failed?.Invoke(error);
        _logger.WatchdogCallbackFailed(error);
    }

    private readonly record struct Deadline(Func<long?> Due, Action OnDue, bool OutlivesHost);
}
