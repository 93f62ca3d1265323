namespace Failover.Driver;

/// <summary>
/// The input queue of the driver loop, with many producers and one consumer. Waiting has a timeout, so that one thread can serve both
/// messages and timers.
/// </summary>
internal sealed class Inbox(TimeProvider timeProvider)
{
    private readonly object _gate = new();
    private readonly List<Input> _waiting = [];
    private bool _closed;

    /// <summary>When the oldest input that has not been taken arrived; null if there is none.</summary>
    public TimeSpan? WaitingSince
    {
        get
        {
            lock (_gate)
            {
                return _waiting is [var oldest, ..] ? oldest.ArrivedAt : null;
            }
        }
    }

    /// <summary>
    /// Posts an input, which is called with the time at which it is taken. After <see cref="Close"/>, it is ignored and false is returned.
    /// </summary>
    public bool Post(Action<TimeSpan> input, bool isAwaited = false)
    {
        lock (_gate)
        {
            if (_closed)
            {
                return false;
            }

            _waiting.Add(new Input(input, timeProvider.GetElapsedTime(0), isAwaited));
            Monitor.Pulse(_gate);
            return true;
        }
    }

    /// <summary>Completes when everything that had been posted when this was called is done.</summary>
    public Task SettleAsync()
    {
        var done = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        return Post(_ => done.TrySetResult(), isAwaited: true) ? done.Task : Task.CompletedTask;
    }

    /// <summary>Waits for inputs up to the timeout (null: forever), and takes them all. False once closed and empty.</summary>
    public bool Take(Queue<Input> into, TimeSpan? timeout)
    {
        lock (_gate)
        {
            if (_waiting.Count == 0 && !_closed)
            {
                Monitor.Wait(_gate, Milliseconds(timeout));
            }

            foreach (var input in _waiting)
            {
                into.Enqueue(input);
            }

            _waiting.Clear();
            return !_closed || into.Count > 0;
        }
    }

    public void Close()
    {
        lock (_gate)
        {
            _closed = true;
            Monitor.Pulse(_gate);
        }
    }

    private static int Milliseconds(TimeSpan? timeout) => timeout switch
    {
        null => Timeout.Infinite,
        { } time when time <= TimeSpan.Zero => 0,
        { } time => (int)Math.Min(Math.Ceiling(time.TotalMilliseconds), 60_000),
    };
}
