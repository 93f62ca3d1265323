namespace Failover.HostChild;

/// <summary>
/// Makes the thread pool slow, as an application does that works off a backlog in batches. The batches sleep on a capped pool, so that the
/// machine stays idle. For one thread only.
/// </summary>
internal sealed class PoolBacklog
{
    private static readonly TimeSpan BatchTime = TimeSpan.FromMilliseconds(100);

    private volatile bool _isRunning;
    private int _queueLength;
    private int _completed;

    /// <summary>Prints <c>starving</c> once every new work item waits for about <paramref name="delay"/>.</summary>
    public void Begin(TimeSpan delay)
    {
        ThreadPool.GetMinThreads(out var workers, out var ports);
        if (!ThreadPool.SetMaxThreads(workers, ports))
        {
            throw new InvalidOperationException($"The thread pool cannot be capped at {workers} workers.");
        }

        _isRunning = true;
        _queueLength = workers * (1 + (int)(delay / BatchTime));
        for (var i = 0; i < _queueLength; i++)
        {
            ThreadPool.UnsafeQueueUserWorkItem(RunBatch, null);
        }

        Console.WriteLine("starving");
    }

    /// <summary>Prints <c>recovering</c>, or <c>no-progress</c> if the pool has not even completed its first queue of batches.</summary>
    public void End()
    {
        if (_isRunning)
        {
            _isRunning = false;
            Console.WriteLine(Volatile.Read(ref _completed) > _queueLength ? "recovering" : "no-progress");
        }
    }

    private void RunBatch(object? state)
    {
        if (_isRunning)
        {
#pragma warning disable RS0030 // The batch must occupy its thread.
            Thread.Sleep(BatchTime);
#pragma warning restore RS0030
            Interlocked.Increment(ref _completed);
            ThreadPool.UnsafeQueueUserWorkItem(RunBatch, null);
        }
    }
}
