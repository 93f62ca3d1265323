namespace Failover.Transport;

/// <summary>The threads that wait for one member's sockets, up to a limit. Thread-safe.</summary>
/// <remarks>
/// Threads are reused, because starting one waits until it has been scheduled. On an overloaded machine, a thread per connection would slow
/// down the accept loop so much that every waiting handshake times out.
/// </remarks>
internal sealed class ReaderThreads
{
    /// <summary>Once this many threads are busy, only a connection with a high priority gets another.</summary>
    public const int MaxShared = 32;

    /// <summary>The difference covers both Raft channels to each of up to 14 other voters, and this member's session.</summary>
    public const int Max = 64;

    private static readonly TimeSpan IdleTimeout = TimeSpan.FromSeconds(5);

    private readonly object _gate = new();

    /// <summary>Each of these has claimed a waiting thread, which no longer counts as idle.</summary>
    private readonly Queue<Action> _handedOver = [];

    private int _idle;
    private int _busy;

    /// <summary>The number of busy threads.</summary>
    public int Count => Volatile.Read(ref _busy);

    /// <summary>Runs an action that blocks and does not throw. Returns false if no thread is available for its priority.</summary>
    public bool TryRun(ReaderPriority priority, Action action)
    {
        lock (_gate)
        {
            if (_busy >= (priority == ReaderPriority.High ? Max : MaxShared))
            {
                return false;
            }

            _busy++;
            if (_idle > 0)
            {
                _idle--;
                _handedOver.Enqueue(action);
                Monitor.Pulse(_gate);
                return true;
            }
        }

        return TryStartThread(action);
    }

    private bool TryStartThread(Action first)
    {
        try
        {
            new Thread(() => Run(first)) { IsBackground = true, Name = "Failover reader" }.UnsafeStart();
            return true;
        }
        catch (OutOfMemoryException)
        {
            // This is how .NET reports that the process has reached the operating system's limit of threads.
            lock (_gate)
            {
                _busy--;
            }

            return false;
        }
    }

    private void Run(Action first)
    {
        for (var action = first; action is not null; action = WaitForNext())
        {
            action();
        }
    }

    /// <summary>Returns null if the thread has been idle for too long.</summary>
    private Action? WaitForNext()
    {
        lock (_gate)
        {
            _busy--;
            _idle++;
            var isSignaled = true;
            while (_handedOver.Count == 0 && isSignaled)
            {
                isSignaled = Monitor.Wait(_gate, IdleTimeout);
            }

            if (_handedOver.TryDequeue(out var next))
            {
                return next;
            }

            _idle--;
            return null;
        }
    }
}
