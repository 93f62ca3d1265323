namespace Failover.Leaderships;

/// <summary>
/// Applies <see cref="LeaderLoopOptions.MaxConcurrency"/> to all keys or partitions of one loop, first come first served. Thread-safe.
/// </summary>
/// <remarks><see cref="SemaphoreSlim"/> does not guarantee an order, so a key could wait forever.</remarks>
internal sealed class RoundSlots(int count, WaitAllowance allowance)
{
    private readonly Lock _gate = new();

    /// <summary>Empty unless all slots are taken, because a released slot passes directly to the first waiter.</summary>
    private readonly LinkedList<TaskCompletionSource> _waiters = [];
    private int _taken;

    public WaitAllowance Allowance => allowance;

    /// <summary>Waits for a slot, which the caller must release. Returns false, without a slot, if the stop comes first.</summary>
    /// <param name="stop">Not a token, because the application's callbacks on a term's token can block.</param>
    public async Task<bool> TryTakeAsync(Task stop)
    {
        LinkedListNode<TaskCompletionSource> waiter;
        lock (_gate)
        {
            if (_taken < count)
            {
                _taken++;
                allowance.SetRunning(true);
                return true;
            }

            waiter = _waiters.AddLast(new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously));
        }

        var granted = waiter.Value.Task;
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
                next.Value.SetResult();
                return;
            }

            _taken--;
            allowance.SetRunning(_taken > 0);
        }
    }
}
