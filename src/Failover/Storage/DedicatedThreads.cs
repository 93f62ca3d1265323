using System.Runtime.CompilerServices;

namespace Failover.Storage;

/// <summary>
/// Runs code that may block outside the thread pool, which log entries and connections need. One thread serves all work that returns
/// promptly. Work that blocks keeps its thread, and delays other work by only a few milliseconds. Thread-safe.
/// </summary>
/// <remarks>Awaiting an instance moves the rest of the method to one of its threads, up to the next incomplete await.</remarks>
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

    /// <summary>Whether work never waits for other work. The callers must then limit their concurrency.</summary>
    public bool IsEager { get; init; }

    public bool IsCompleted => false;

    /// <summary>Queues work, which must not throw, and returns immediately.</summary>
    public void Post(Action work)
    {
        lock (_gate)
        {
            _queue.Enqueue(work);
            Monitor.Pulse(_gate);
            if (_workers == 0 || (IsEager && _queue.Count > _idle))
            {
                AddWorker();
            }
            else if (_queue.Count > _idle && !_isMonitored)
            {
                Start(AddWorkersWhileStalled);
                _isMonitored = true;
            }
        }
    }

    public DedicatedThreads GetAwaiter() => this;

    public void OnCompleted(Action continuation) => Post(continuation);

    public void GetResult()
    {
    }

    private void Start(ThreadStart run) => new Thread(run) { IsBackground = true, Name = name }.UnsafeStart();

    private void AddWorker()
    {
        Start(Work);
        _workers++;
        _idle++;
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
            while (_queue.Count == 0 && Monitor.Wait(_gate, IdleTimeout))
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
                for (var i = 0; i < missing; i++)
                {
                    AddWorker();
                }

                // The first work that a new worker takes is no sign of progress.
                taken = _taken + missing;
            }
        }
    }
}
