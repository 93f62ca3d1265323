using Failover.Diagnostics;

namespace Failover.Raft;

/// <summary>
/// Slows down DotNext's replication rounds while there is nothing to replicate. DotNext starts a round within each of its election
/// timeouts, which is 10 ms here, but only after the previous one has ended. So an idle round is held until the next is requested.
/// </summary>
/// <remarks>Thread-safe.</remarks>
internal sealed class IdleRounds(Func<bool> isIdle, TimeProvider time)
{
    /// <summary>The interval of rounds in an idle cluster.</summary>
    public static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    private TaskCompletionSource _released = NewSignal();

    /// <summary>Whether everything is committed and no follower is waiting for entries.</summary>
    public bool IsIdle => isIdle();

    /// <summary>Ends the round that is being held.</summary>
    public void Release() => Interlocked.Exchange(ref _released, NewSignal()).TrySetResult();

    /// <summary>Returns at once if there is something to replicate; otherwise when a round is requested, or after the interval.</summary>
    public async Task HoldAsync(CancellationToken token)
    {
        // Read before the check, so that no release is missed.
        var released = Volatile.Read(ref _released).Task;
        if (!isIdle())
        {
            return;
        }

        await released.WaitAsync(TimerGrid.Align(Interval, time), time, token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (!released.IsCompleted)
        {
            // All followers continue together, so that none accumulates a queue of rounds.
            Release();
        }
    }

    private static TaskCompletionSource NewSignal() => new(TaskCreationOptions.RunContinuationsAsynchronously);
}
