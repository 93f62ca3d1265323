namespace Failover.HostChild;

/// <summary>Starves the thread pool of this process.</summary>
internal static class PoolStarver
{
    /// <summary>
    /// Caps the pool and blocks all of its workers. Prints <c>starving</c> once no worker is left, and at the end <c>recovering</c>, or
    /// <c>not-starved</c> if a work item has run meanwhile. Blocks the calling thread, which must not belong to the pool.
    /// </summary>
    public static void Starve(TimeSpan length)
    {
        ThreadPool.GetMinThreads(out var workers, out _);
        ThreadPool.GetMaxThreads(out var maxWorkers, out var maxPorts);
        if (!ThreadPool.SetMaxThreads(workers, maxPorts))
        {
            throw new InvalidOperationException($"The thread pool cannot be capped at {workers} workers.");
        }

        // Not disposed, because the workers may still use them when this method returns.
        var (gate, blocked, ran) = (new ManualResetEventSlim(), new CountdownEvent(workers), new ManualResetEventSlim());
        for (var worker = 0; worker < workers; worker++)
        {
            ThreadPool.UnsafeQueueUserWorkItem(_ => Block(), null);
        }

        blocked.Wait();
        ThreadPool.UnsafeQueueUserWorkItem(_ => ran.Set(), null);
        Console.WriteLine("starving");
        var hasRun = ran.Wait(length);
        Console.WriteLine(hasRun ? "not-starved" : "recovering");
        gate.Set();
        ThreadPool.SetMaxThreads(maxWorkers, maxPorts);

        void Block()
        {
            blocked.Signal();
            gate.Wait();
        }
    }
}
