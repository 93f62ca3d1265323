namespace Failover.Transport;

/// <summary>Starts the threads that read one member's connections, up to a limit. Thread-safe.</summary>
internal sealed class ReaderThreads
{
    /// <summary>Once this many threads are running, only a connection with a high priority gets another.</summary>
    public const int MaxShared = 32;

    /// <summary>The difference covers both Raft channels to each of up to 14 other voters, and this member's session.</summary>
    public const int Max = 64;

    private int _count;

    public int Count => Volatile.Read(ref _count);

    /// <summary>Runs the reader on a new thread. Returns false if none is available for its priority.</summary>
    public bool TryStart(ReaderPriority priority, Action read)
    {
        var limit = priority == ReaderPriority.High ? Max : MaxShared;
        if (Interlocked.Increment(ref _count) <= limit && TryStartThread(read))
        {
            return true;
        }

        Interlocked.Decrement(ref _count);
        return false;
    }

    private bool TryStartThread(Action read)
    {
        try
        {
            new Thread(() => Run(read)) { IsBackground = true, Name = "Failover reader" }.UnsafeStart();
            return true;
        }
        catch (OutOfMemoryException)
        {
            // This is how .NET reports that the process has reached the operating system's limit of threads.
            return false;
        }
    }

    private void Run(Action read)
    {
        read();
        Interlocked.Decrement(ref _count);
    }
}
