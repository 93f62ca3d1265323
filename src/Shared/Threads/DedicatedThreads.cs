using System.Runtime.CompilerServices;

namespace Failover.Shared;

/// <summary>
/// Runs code that may block outside the thread pool, which log entries and connections need. By default, one thread serves all work that
/// returns promptly. Work that blocks keeps its thread, and delays other work by only a few milliseconds. Thread-safe.
/// </summary>
/// <remarks>
/// Awaiting an instance moves the rest of the method to one of its threads, up to the next incomplete await. While no thread can be
/// started, work runs on the threads that exist, including those of the pool.
/// </remarks>
internal sealed class DedicatedThreads(string name) : INotifyCompletion
{
    /// <summary>Limits the threads that are added in vain if the workers were only delayed, for example by the JIT.</summary>
    private const int MaxAddedAtOnce = 16;

    private static readonly TimeSpan StallTimeout = TimeSpan.FromMilliseconds(5);
    private static readonly TimeSpan IdleTimeout = TimeSpan.FromMilliseconds(250);

    private readonly object _gate = new();
    private readonly Queue<Action> _queue = [];
    private int _workers;

    /// <summary>The workers that are starting or waiting for work.</summary>
    private int _idle;
    private long _taken;
    private bool _isMonitored;
    private bool _keepsIdleWorker;

    /// <summary>Whether work never waits for other work. The callers must then limit their concurrency.</summary>
    public bool IsEager { get; init; }

    /// <summary>How many threads share a lasting backlog of work that returns promptly.</summary>
    public int Parallelism { get; init; } = 1;

    /// <summary>Starts a thread. Tests replace it to imitate a shortage.</summary>
    public Action<Thread> StartThread { get; init; } = static thread => thread.UnsafeStart();

    public bool IsCompleted => false;

    private bool IsKeptWorker => _keepsIdleWorker && _idle == 1;

    /// <summary>Starts a thread, and keeps one idle until <see cref="ReleaseThread"/>, so that work never depends on a new one.</summary>
    public void ReserveThread()
    {
        lock (_gate)
        {
            Start(Work);
            _workers++;
            _idle++;
            _keepsIdleWorker = true;
        }
    }

    /// <summary>Lets the reserved thread exit. Work can still be posted.</summary>
    public void ReleaseThread()
    {
        lock (_gate)
        {
            _keepsIdleWorker = false;
            Monitor.PulseAll(_gate);
        }
    }

    /// <summary>Queues work, which must not throw, and returns immediately.</summary>
    public void Post(Action work)
    {
        lock (_gate)
        {
            _queue.Enqueue(work);
            Monitor.Pulse(_gate);
            if (TryProvideWorker())
            {
                return;
            }
        }

        try
        {
            ThreadPool.UnsafeQueueUserWorkItem(static threads => threads.RunNext(), this, preferLocal: false);
        }
        catch (Exception error) when (IsThreadShortage(error))
        {
            // The pool could not add a thread either, but it has queued the item.
        }
    }

    public DedicatedThreads GetAwaiter() => this;

    public void OnCompleted(Action continuation) => Post(continuation);

    public void GetResult()
    {
    }

    /// <summary>How .NET reports the limit of threads, or on Unix the limit of handles, which a new thread needs.</summary>
    private static bool IsThreadShortage(Exception error) => error is OutOfMemoryException or ThreadStartException;

    private void Start(ThreadStart run) => StartThread(new Thread(run) { IsBackground = true, Name = name });

    private bool TryStart(ThreadStart run)
    {
        try
        {
            Start(run);
            return true;
        }
        catch (Exception error) when (IsThreadShortage(error))
        {
            return false;
        }
    }

    /// <summary>Returns false if the newest work needs a thread that could not be started.</summary>
    private bool TryProvideWorker()
    {
        if (_queue.Count <= _idle)
        {
            return true;
        }

        if (_workers == 0 || IsEager)
        {
            return TryAddWorker();
        }

        _isMonitored = _isMonitored || TryStart(AddWorkersWhileStalled);
        return _isMonitored;
    }

    private bool TryAddWorker()
    {
        if (!TryStart(Work))
        {
            return false;
        }

        _workers++;
        _idle++;
        return true;
    }

    /// <summary>Runs on the thread pool, in place of a worker that could not be started.</summary>
    private void RunNext()
    {
        Action? work;
        lock (_gate)
        {
            _queue.TryDequeue(out work);
        }

        work?.Invoke();
    }

    private void Work()
    {
        for (var work = Take(wasBusy: false); work is not null; work = Take(wasBusy: true))
        {
            work();
        }
    }

    /// <summary>Returns the next work, or null if the calling worker should exit.</summary>
    private Action? Take(bool wasBusy)
    {
        lock (_gate)
        {
            _idle += wasBusy ? 1 : 0;
            while (_queue.Count == 0 && (Monitor.Wait(_gate, IsKeptWorker ? Timeout.InfiniteTimeSpan : IdleTimeout) || IsKeptWorker))
            {
            }

            _idle--;
            if (_queue.TryDequeue(out var work))
            {
                _taken++;
                return work;
            }

            _workers--;
            return null;
        }
    }

    /// <summary>Runs while any queued work has no idle worker, and doubles the workers whenever all of them are blocked.</summary>
    private void AddWorkersWhileStalled()
    {
        for (var taken = Volatile.Read(ref _taken); ;)
        {
#pragma warning disable RS0030 // A blocked worker gives no signal, and a timer would need the thread pool.
            Thread.Sleep(StallTimeout);
#pragma warning restore RS0030
            lock (_gate)
            {
                if (_queue.Count <= _idle)
                {
                    _isMonitored = false;
                    return;
                }

                var missing = _taken == taken && _idle == 0 ? Math.Min(Math.Min(_queue.Count, _workers), MaxAddedAtOnce) : 0;
                missing = Math.Max(missing, _workers < Parallelism ? 1 : 0);
                var added = 0;
                while (added < missing && TryAddWorker())
                {
                    added++;
                }

                // The first work that a new worker takes is no sign of progress.
                taken = _taken + added;
            }
        }
    }
}
