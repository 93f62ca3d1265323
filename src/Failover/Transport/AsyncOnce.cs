namespace Failover.Transport;

/// <summary>Runs an asynchronous operation once, however many callers start it.</summary>
/// <remarks>
/// A <see cref="Lazy{T}"/> of a task would hold a lock until the operation's first await. That could deadlock, because closing a connection
/// runs its reader's code inline, which may take other locks.
/// </remarks>
internal sealed class AsyncOnce(Func<Task> work)
{
    private TaskCompletionSource? _done;

    /// <summary>Starts the operation if it has not started yet, and returns a task that completes with it.</summary>
    public Task StartAsync()
    {
        var done = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        if (Interlocked.CompareExchange(ref _done, done, null) is { } earlier)
        {
            return earlier.Task;
        }

        _ = RunAsync(done);
        return done.Task;
    }

    private async Task RunAsync(TaskCompletionSource done)
    {
        try
        {
            await work().ConfigureAwait(false);
            done.SetResult();
        }
        catch (Exception error)
        {
            done.SetException(error);
        }
    }
}
