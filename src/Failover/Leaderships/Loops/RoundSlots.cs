namespace Failover.Leaderships;

/// <summary>
/// Applies <see cref="LeaderLoopOptions.MaxConcurrency"/> to all keys or partitions of one loop, first come first served. Thread-safe.
/// </summary>
/// <remarks><see cref="SemaphoreSlim"/> does not guarantee an order, so a key could wait forever.</remarks>
internal sealed class RoundSlots(int count, WaitAllowance allowance, TimeProvider time)
{
    private readonly Lock _gate = new();

    /// <summary>Empty unless all slots are taken, because a released slot passes directly to the first waiter.</summary>
    private readonly LinkedList<Waiter> _waiters = [];
    private int _taken;

    public WaitAllowance Allowance => allowance;

    /// <summary>How long the oldest waiting round has waited, or zero if none waits.</summary>
    public TimeSpan LongestWait
    {
        get
        {
            lock (_gate)
            {
                return _waiters.First is { } oldest ? time.GetElapsedTime(oldest.Value.QueuedAt) : TimeSpan.Zero;
            }
        }
    }

    /// <summary>Waits for a slot, which the caller must release. Returns false, without a slot, if the stop comes first.</summary>
    /// <param name="stop">Not a token, because the application's callbacks on a term's token can block.</param>
    public async Task<bool> TryTakeAsync(Task stop)
    {
        LinkedListNode<Waiter> waiter;
        lock (_gate)
        {
            if (_taken < count)
            {
                _taken++;
                allowance.SetRunning(true);
                return true;
            }

            waiter = _waiters.AddLast(new Waiter(time.GetTimestamp()));
        }

        var granted = waiter.Value.Granted.Task;
        await Task.WhenAny(granted, stop).ConfigureAwait(false);
        lock (_gate)
        {
            if (granted.IsCompleted)
            {
                return true;
            }

            _waiters.Remove(waiter);
            return false;
        }
    }

    public void Release()
    {
        lock (_gate)
        {
            if (_waiters.First is { } next)
            {
                _waiters.RemoveFirst();
                next.Value.Granted.SetResult();
                return;
            }

            _taken--;
            allowance.SetRunning(_taken > 0);
        }
    }

    private sealed class Waiter(long queuedAt)
    {
        public long QueuedAt => queuedAt;

        public TaskCompletionSource Granted { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);
    }
}
